import type { Gate } from '../access/gate';
import type { PageSockets } from './page-sockets';
import type { HttpCall } from './place';
import { refuse } from './reply';
import { end } from './respond.mjs';

const maxCodeBytes = 1024;

/** POST signs in and DELETE signs out. GET tells a page why its socket was refused, which browsers do not reveal. */
export async function serveSession(gate: Gate, sockets: PageSockets, call: HttpCall): Promise<void> {
  const { request, response } = call;
  if (request.method === 'POST') return signIn(gate, call);
  const admitted = await gate.admit(request, call);
  if (!admitted.ok) refuse(response, admitted.error);
  else if (request.method === 'DELETE') {
    response.setHeader('Set-Cookie', await gate.signOut(admitted.value.session));
    sockets.closeAllOf(admitted.value.session);
    end(response, 200, 'Signed out.');
  } else end(response, 200, 'Signed in.');
}

/** The body is the code of a one-time address. */
async function signIn(gate: Gate, { request, response }: HttpCall): Promise<void> {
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
