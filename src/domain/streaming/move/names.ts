import { sha256 } from '@noble/hashes/sha2.js';
import { utf8ToBytes } from '@noble/hashes/utils.js';

/** Servers allow 255 bytes, but use the name for a folder and in subjects with others. */
const maxLength = 120;

export function isPrefix(prefix: string): boolean {
  return /^[\w-]{0,32}$/.test(prefix);
}

/**
 * Names for streams or consumers, in the order of `wishes`. Wishes that would share a name, also on a file system that
 * ignores case, each get a suffix made from their `identity`.
 */
export function distinctNames(wishes: readonly { readonly text: string; readonly identity: string }[]): string[] {
  const plain = wishes.map(({ text }) => text.replaceAll(/[^\w-]/gu, '_'));
  const uses = new Map<string, Set<string>>();
  wishes.forEach(({ identity }, at) => {
    const key = plain[at]?.toLowerCase() ?? '';
    uses.set(key, (uses.get(key) ?? new Set<string>()).add(identity));
  });
  return wishes.map(({ identity }, at) => {
    const name = plain[at] ?? '';
    const isUsable = name.length <= maxLength && uses.get(name.toLowerCase())?.size === 1;
    return isUsable ? name : `${name.slice(0, maxLength)}_${shortHash(identity)}`;
  });
}

function shortHash(text: string): string {
  return sha256(utf8ToBytes(text)).subarray(0, 4).toHex();
}

/** Where the copy publishes. On the channel's own subject, subscribers would get it and publishers could slip in. */
export const copySubject = (stream: string): string => `conclave.copy.${stream}`;

/** For placeholders that use up the sequences of a gap, and are purged at once. */
export const gapSubject = (stream: string): string => `conclave.gap.${stream}`;

/** Begins the names of the temporary consumers of a move. */
export const ownConsumerPrefix = 'conclave-proof-';

/** Begins the ids of the clients that read channels for a move. */
export const ownClientPrefix = 'conclave-move-';

export const isOwnClient = (clientId: string): boolean => clientId.startsWith(ownClientPrefix);

/** When NATS Streaming stored the message, in nanoseconds since 1970. */
export const timestampHeader = 'Stan-Timestamp';

/** 0 for a message that no move has copied. */
export function timestampIn(headers: readonly (readonly [string, string])[]): bigint {
  const text = headers.find(([name]) => name === timestampHeader)?.[1] ?? '';
  return /^\d{1,20}$/.test(text) ? BigInt(text) : 0n;
}
