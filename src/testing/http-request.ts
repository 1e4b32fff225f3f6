import { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';

/** A request as if it came from this address. Nothing is connected. */
export function requestFrom(address: string, headers: Record<string, string[]> = {}): IncomingMessage {
  const request = new IncomingMessage(Object.defineProperty(new Socket(), 'remoteAddress', { value: address }));
  request.headersDistinct = headers;
  return request;
}
