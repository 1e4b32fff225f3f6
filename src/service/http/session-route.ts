import * as v from 'valibot';
import type { DurationMs } from '#domain/base/time.ts';
import { signInHeaders } from '#domain/session/access/sign-in.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { HttpRefusal, Proof } from '#service/access/admission.ts';
import type { Gate } from '#service/access/gate.ts';
import { rightsKey } from '#service/access/holder.ts';
import { digest } from '#service/access/secrets.ts';
import type { ServedClusters } from '#service/served-cluster.ts';
import { parseJson } from '#service/state/json-file.ts';
import type { PageSockets } from './page-sockets.ts';
import type { HttpCall } from './place.ts';
import { end, refuse } from './reply.ts';

const maxProofBytes = 1024;
/** Anyone can start such a request, so it may not hold its connection for long (ms). */
const proofTimeout: DurationMs = 10_000;

const typedProof = v.variant('kind', [
  v.object({ kind: v.literal('password'), name: v.string(), password: v.string() }),
  v.object({ kind: v.literal('token'), token: v.string() }),
]);

interface SessionRouteDeps {
  readonly gate: Gate;
  readonly sockets: PageSockets;
  readonly clusters: ServedClusters;
}

/** POST signs in and DELETE signs out. GET tells a page why its socket was refused, which browsers do not reveal. */
export async function serveSession({ gate, sockets, clusters }: SessionRouteDeps, call: HttpCall): Promise<void> {
  const { request, response } = call;
  response.setHeader(signInHeaders.methods, ['address', ...gate.methods].join(' '));
  if (request.method === 'POST') return signIn(gate, call);
  const admitted = await gate.admit(request, call);
  if (!admitted.ok) return serveRefused({ gate, clusters }, call, admitted.error);
  const { person, session, renewal, signOut } = admitted.value;
  if (renewal !== undefined) response.setHeader('Set-Cookie', renewal);
  if (request.method !== 'DELETE') {
    sockets.renew(admitted.value, call.cluster.id);
    response.setHeader(signInHeaders.holder, digest(rightsKey(person)));
    if (!sockets.hasRoomFor(admitted.value)) response.setHeader(signInHeaders.full, 'true');
    end(response, 200, 'Signed in.');
  } else if (signOut === undefined) end(response, 409, 'The service cannot end this kind of sign-in.');
  else {
    response.setHeader('Set-Cookie', await signOut());
    sockets.closeAllOf(session);
    gate.log.signedOut(request, person.name);
    end(response, 200, 'Signed out.');
  }
}

async function serveRefused(
  { gate, clusters }: Omit<SessionRouteDeps, 'sockets'>,
  call: HttpCall,
  refusal: HttpRefusal,
): Promise<void> {
  const { request, response } = call;
  const { session, status } = refusal;
  if (session !== undefined && request.method === 'DELETE') {
    response.setHeader('Set-Cookie', await session.signOut());
    gate.log.signedOut(request, session.name);
    end(response, 200, 'Signed out.');
    return;
  }
  const others = status === 403 ? await gate.clustersOf(call, clusters) : [];
  const labels = new URLSearchParams(others.map(({ id, labelInRoles }) => [id, labelInRoles]));
  if (others.length > 0) response.setHeader(signInHeaders.clusters, labels.toString());
  if (session !== undefined) response.setHeader(signInHeaders.suspended, 'true');
  refuse(response, refusal);
}

async function signIn(gate: Gate, call: HttpCall): Promise<void> {
  const { request, response } = call;
  const proof = await readProof(call);
  const cookie = proof.ok ? await gate.signIn(proof.value, request, call) : proof;
  if (cookie.ok && cookie.value !== null) response.setHeader('Set-Cookie', cookie.value);
  if (cookie.ok) end(response, 200, 'Signed in.');
  else refuse(response, cookie.error);
}

/** The body is the code of an address as text, or what was typed into the sign-in form as JSON. */
async function readProof({ request }: HttpCall): Promise<Result<Proof, HttpRefusal>> {
  if (!(Number(request.headers['content-length']) <= maxProofBytes))
    return err({ status: 413, text: 'This is too long to sign in with.', headers: { Connection: 'close' } });
  const timer = setTimeout(() => request.destroy(), proofTimeout);
  const chunks = request.setEncoding('utf8').toArray();
  const body = (await chunks.finally(() => clearTimeout(timer))).join('');
  if (request.headers['content-type']?.startsWith('application/json') !== true) return ok({ kind: 'code', code: body });
  const proof = parseJson(body, typedProof);
  return proof === null ? err({ status: 400, text: 'This is neither a password nor a token.' }) : ok(proof);
}
