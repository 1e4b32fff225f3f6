import { once } from 'node:events';
import { request, type IncomingHttpHeaders, type IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';
import { WebSocket } from 'ws';
import { waitFor } from '#scripts/cluster/wait.ts';
import type { OpName } from '#contract/contract.ts';
import { Codec } from '#engine/codec.ts';
import type { FromEngine } from '#engine/protocol.ts';

/** A client of the service that, unlike a browser, sends exactly the headers that a test gives it. */

export type RequestHeaders = Readonly<Record<string, string>>;
interface Listener {
  readonly url: string;
}

export interface HttpReply {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

export function ask({ url }: Listener, method: string, path: string, headers: RequestHeaders = {}, body = '') {
  return new Promise<HttpReply>((resolve, reject) => {
    request(url, { method, path, headers, agent: false }, (response) => resolve(read(response)))
      .on('error', reject)
      .end(body);
  });
}

export const codeOf = (address: string) => new URL(address).hash.slice('#code='.length);

/** Sends the code of an address, as the page that it opens does. */
export const redeem = (service: Listener, address: string, headers: RequestHeaders = { origin: service.url }) =>
  ask(service, 'POST', '/session', headers, codeOf(address));

/** Signs in like a new browser, and returns the headers that its pages send from then on. */
export async function signIn(service: Listener, address: string) {
  const { status, headers } = await redeem(service, address);
  const cookie = headers['set-cookie']?.[0]?.split(';')[0];
  if (cookie === undefined) throw new Error(`not signed in: status ${String(status)}`);
  return { origin: service.url, cookie };
}

/** Requests the page's socket and closes it again. Status 101 means that it opened. */
export function knock({ url }: Listener, headers: RequestHeaders, path = '/engine') {
  const socket = new WebSocket(`${url}${path}`, { headers });
  return new Promise<HttpReply>((resolve, reject) => {
    socket.on('unexpected-response', (_request, response) => resolve(read(response)));
    socket.on('upgrade', (response) => resolve({ status: response.statusCode, headers: response.headers, body: '' }));
    socket.on('open', () => socket.close()).on('error', reject);
  });
}

/** Opens the socket as a page of the given build does. */
export async function openSocket({ url }: Listener, headers: RequestHeaders, build: string, protocols: string[] = []) {
  const socket = new WebSocket(`${url}/engine?build=${build}`, protocols, { headers });
  const codec = new Codec();
  const messages: FromEngine[] = [];
  const received: Buffer[] = [];
  socket.on('message', (data: Buffer, isBinary) => {
    received.push(data);
    messages.push((isBinary ? codec.decode(data) : JSON.parse(data.toString())) as FromEngine);
  });
  const closeCode = new Promise<number>((resolve) => socket.on('close', resolve));
  await once(socket, 'open');
  let lastId = 0;
  const send = (op: OpName, args: unknown = null, every?: number) => {
    lastId += 1;
    socket.send(codec.encode({ type: 'req', id: lastId, op, args, every }));
    return lastId;
  };
  const call = (op: OpName, args?: unknown, every?: number) => {
    const id = send(op, args, every);
    const response = () => messages.findLast((message) => message.type === 'res' && message.id === id);
    return waitFor(response, { what: op, intervalMs: 3 });
  };
  return { socket, messages, received, closeCode, send, call };
}

/** The build that a page must have, as the service tells a page of another one. */
export async function buildOf(service: Listener, headers: RequestHeaders): Promise<string> {
  const { messages } = await openSocket(service, headers, 'unknown');
  return (await waitFor(() => messages.find((message) => message.type === 'hello'), { what: 'hello' })).build;
}

async function read(response: IncomingMessage): Promise<HttpReply> {
  return { status: response.statusCode, headers: response.headers, body: await text(response) };
}
