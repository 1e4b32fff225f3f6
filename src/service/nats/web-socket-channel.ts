import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { WebSocket } from 'ws';
import { errorCode } from '#service/state/files.ts';
import { tcpOptions, tlsOptions, type ByteChannel, type ChannelEvents, type ChannelRoute } from './channel.ts';
import { givingWay, givingWayLate } from './give-way.ts';
import { fault, faultOf } from './socket-fault.ts';

/** The WebSocket port of a server. Without compression, which `ws` falls behind with on a busy machine. */
export function webSocketChannel(route: ChannelRoute, events: ChannelEvents): ByteChannel {
  const { listener, path } = route.address;
  const socket = new WebSocket(`${route.needsTls ? 'wss' : 'ws'}://${listener}${path}`, {
    perMessageDeflate: false,
    // Servers send a browser frames of 4 KB. A large reply in one frame would make a slow link look silent.
    headers: { 'user-agent': 'Mozilla/5.0 (compatible; Conclave)' },
    createConnection: () =>
      route.needsTls ? connectTls({ ...tcpOptions(route), ...tlsOptions(route) }) : connect(tcpOptions(route)),
  });
  const notWebSocket = (detail: string) => events.ended(fault('notClientPort', detail));
  socket.on('open', () => events.opened(route.needsTls));
  const receive = (bytes: Uint8Array) => events.received(bytes);
  const pass = (route.isBulk ? givingWay : givingWayLate)(socket, receive);
  socket.on('message', (data) => Buffer.isBuffer(data) && pass(data));
  socket.on('unexpected-response', (_request, { statusCode }) =>
    notWebSocket(`it answers with HTTP status ${statusCode}`),
  );
  socket.on('error', (error) => {
    if (errorCode(error).startsWith('HPE_')) notWebSocket('it does not speak WebSocket');
    else events.ended(faultOf(error, Boolean(route.tls.certificate)));
  });
  socket.on('close', () => events.ended(null));
  return { send: (bytes) => socket.send(bytes), close: () => socket.terminate(), stalled: () => fault('timedOut') };
}
