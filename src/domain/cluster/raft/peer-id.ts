import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';
import { peerId, type PeerId, type ServerName } from '#domain/base/ids.ts';

const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const length = 8;

const cache = new Map<ServerName, PeerId>();

/**
 * The peer id that servers derive from a name: `getHash` in events.go.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L1157
 */
export function peerIdOf(name: ServerName): PeerId {
  const known = cache.get(name);
  if (known !== undefined) return known;
  const hash = sha256(utf8ToBytes(name));
  const id = peerId(Array.from(hash.subarray(0, length), (byte) => digits[byte % digits.length]).join(''));
  cache.set(name, id);
  return id;
}
