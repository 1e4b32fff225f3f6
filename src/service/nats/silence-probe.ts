import { connect } from 'node:tls';
import { tcpOptions, tlsOptions, type ChannelRoute } from './channel.ts';
import { fault, faultOf, isNotTls, type SocketFault } from './socket-fault.ts';

/**
 * Finds out why a port accepts connections and sends no INFO, by offering it a TLS handshake on a second connection.
 * Nothing else is sent. Resolves with `null` if that explains nothing.
 */
export function probeSilence(route: ChannelRoute, signal: AbortSignal): Promise<SocketFault | null> {
  const socket = connect({ ...tcpOptions(route), ...tlsOptions(route) });
  signal.addEventListener('abort', () => socket.destroy());
  return new Promise<SocketFault | null>((resolve) => {
    socket.on('secureConnect', () => resolve(fault('handshakeFirst')));
    socket.on('error', (error: Error) => {
      if (isNotTls(error)) resolve(fault('notClientPort', 'it seems to be for monitoring or WebSocket'));
      // Any complaint about a certificate shows that the port speaks TLS.
      else resolve(faultOf(error, false).code === 'unreachable' ? null : fault('handshakeFirst'));
    });
    socket.on('close', () => resolve(null));
  }).finally(() => socket.destroy());
}
