import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Gate, HttpRefusal } from '../access/gate';
import { filesPath } from '../files/addresses';
import { serveFileRequest, type ServiceFiles } from '../files/file-requests';
import { metricsType } from '../metrics';
import type { Webhook } from '../webhook/webhook';
import { securityHeaders } from './headers.mjs';
import type { PageSockets } from './page-sockets';
import { end, targetOf } from './respond.mjs';
import { sendFile } from './static-files.mjs';

export interface RouteDeps {
  /** The built pages. They hold no data, and are what tells a browser how to sign in, so anyone may load them. */
  readonly pages: ReadonlyMap<string, Buffer>;
  readonly gate: Gate;
  readonly sockets: PageSockets;
  readonly files: ServiceFiles;
  readonly webhook: Webhook | null;
  readonly metrics: () => string;
}

const maxCodeBytes = 1024;

/** Handles every request that is not for a WebSocket. */
export async function route(deps: RouteDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const foreign = deps.gate.checkHost(request);
  // Safari does not count a page's own WebSocket as 'self'.
  const wsOrigins = foreign === null ? [`ws://${request.headers.host ?? ''}`] : [];
  for (const [name, value] of Object.entries(securityHeaders({ wsOrigins }))) response.setHeader(name, value);
  const target = targetOf(request);
  if (foreign !== null) refuse(response, foreign);
  else if (target === undefined) end(response, 400, 'Invalid URL.');
  // Not the state of the cluster: a supervisor would remove the console just when it is needed.
  else if (target.pathname === '/livez' || target.pathname === '/readyz') end(response, 200, 'ok');
  else if (target.pathname === '/session')
    await (request.method === 'POST' ? signIn : session)(deps, request, response);
  else if (target.pathname === '/webhook') await webhookStatus(deps, request, response);
  else if (target.pathname === '/metrics') await scrape(deps, request, response);
  else if (target.pathname.startsWith(`/${filesPath}`)) await file(deps, target, request, response);
  else sendFile(deps.pages, target.pathname, request, response);
}

/** The body is the code of a one-time address. */
async function signIn({ gate }: RouteDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  if (!(Number(request.headers['content-length']) <= maxCodeBytes)) {
    end(response, 413, 'This is not a code.');
    return;
  }
  const code = (await request.setEncoding('utf8').toArray()).join('');
  const cookie = await gate.signIn(request, code);
  if (cookie.ok && cookie.value !== null) response.setHeader('Set-Cookie', cookie.value);
  if (cookie.ok) end(response, 200, 'Signed in.');
  else refuse(response, cookie.error);
}

/** DELETE signs out. GET tells a page why its socket was refused, which browsers do not reveal. */
async function session(
  { gate, sockets }: RouteDeps,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const token = await gate.admit(request);
  if (!token.ok) refuse(response, token.error);
  else if (request.method === 'DELETE') {
    response.setHeader('Set-Cookie', await gate.signOut(token.value));
    sockets.closeAllOf(token.value);
    end(response, 200, 'Signed out.');
  } else end(response, 200, 'Signed in.');
}

async function file(
  { gate, files }: RouteDeps,
  target: URL,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const token = await gate.admit(request);
  if (token.ok) await serveFileRequest(files, target, request, response);
  else refuse(response, token.error);
}

/** POST sends a test message first. */
async function webhookStatus(
  { gate, webhook }: RouteDeps,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const token = await gate.admit(request);
  if (!token.ok) {
    refuse(response, token.error);
    return;
  }
  if (request.method === 'POST') await webhook?.test();
  send(response, 'application/json', JSON.stringify(webhook?.status ?? null));
}

async function scrape({ gate, metrics }: RouteDeps, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const refusal = await gate.checkMetrics(request);
  if (refusal === null) send(response, metricsType, metrics());
  else refuse(response.setHeader('WWW-Authenticate', 'Bearer'), refusal);
}

function send(response: ServerResponse, type: string, body: string): void {
  response.writeHead(200, { 'Content-Type': type, 'Cache-Control': 'no-store' }).end(body);
}

function refuse(response: ServerResponse, { status, text }: HttpRefusal): void {
  end(response, status, text);
}
