import { text as readText } from 'node:stream/consumers';
import { may } from '#contract/contract.ts';
import { parseJsonText } from '#domain/config/schema/json-text.ts';
import type { Gate } from '#service/access/gate.ts';
import { forbidden, noTenants } from '#service/access/refusals.ts';
import type { HttpCall } from '#service/http/place.ts';
import { sendJson } from '#service/http/reply.ts';
import { apiError, type ApiResponse } from './endpoint.ts';
import { apiPath, endpoints } from './endpoints.ts';
import { openApiDocument } from './openapi.ts';

const maxBodyBytes = 64 * 1024;

export async function serveApi(gate: Gate, call: HttpCall): Promise<void> {
  const { status, body } = await respond(gate, call);
  if (status === 429 || status === 503) call.response.setHeader('Retry-After', '1');
  if (status === 401) call.response.setHeader('WWW-Authenticate', 'Bearer');
  sendJson(call.response, body, status);
}

async function respond(gate: Gate, call: HttpCall): Promise<ApiResponse> {
  const { request, response, target, cluster } = call;
  const path = target.pathname.slice(apiPath.length);
  // Like the pages, it holds no data.
  if (path === '/openapi.json') return { status: 200, body: openApiDocument() };
  const asked = endpoints.get(path);
  if (asked === undefined) return apiError(404, `There is no such endpoint. See ${apiPath}/openapi.json.`);
  if (request.method !== asked.method) {
    response.setHeader('Allow', asked.method);
    return apiError(405, `Use ${asked.method}.`);
  }
  const admitted = await gate.admit(request, call);
  if (!admitted.ok) return apiError(admitted.error.status, admitted.error.text);
  const { person } = admitted.value;
  if (!may(person, asked.needs)) return apiError(403, forbidden(person, asked.needs));
  if (person.account !== undefined && cluster.hasSharedPrefix) return apiError(403, noTenants.text);
  if (asked.method === 'GET') return cluster.calls.api(person, path, Object.fromEntries(target.searchParams));
  if (!(Number(request.headers['content-length'] ?? Infinity) <= maxBodyBytes))
    return apiError(413, `The body needs a Content-Length of at most ${String(maxBodyBytes)} bytes.`);
  // This parser limits the depth. Passing a deeper value to the cluster's thread would overflow the stack.
  const body = parseJsonText(await readText(request));
  return cluster.calls.api(person, path, body.ok ? body.value : null);
}
