import { treatmentsOf } from '#domain/copying/headers.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { DigestedMessage } from './reader.ts';

/**
 * 53 bits of a message's subject, headers and body. It finds damage, not forgery: a cryptographic hash in JavaScript
 * would take several times as long as the read.
 */
export function digestOf(subject: string, headers: string, body: Uint8Array): number {
  const head = headers === '' ? subject : `${subject} ${headers}`;
  const words = new DataView(body.buffer, body.byteOffset, body.length);
  const size = body.length | 0;
  let low = head.length;
  let high = size;
  for (let at = 0; at < head.length; at += 1) {
    low = mixLow(low, head.charCodeAt(at));
    high = mixHigh(high, low);
  }
  for (let at = 0; at < size; at += at + 4 <= size ? 4 : 1) {
    low = mixLow(low, at + 4 <= size ? words.getInt32(at, true) : words.getUint8(at));
    high = mixHigh(high, low);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
}

/** Leaves out the conditions of a publish and the marks of a batch, because a mirror removes them. */
export function digestOfDelivered(
  subject: string,
  headers: readonly (readonly [string, string])[],
  body: Uint8Array,
): number {
  const kept = headers.filter(([name]) => !name.startsWith('Nats-') || treatmentsOf(name).mirror === 'kept');
  return digestOf(subject, kept.join('\n'), body);
}

export function digested({ seq, time, subject, headers, body }: StoredMessage): DigestedMessage {
  const digest =
    headers.kind === 'read'
      ? digestOfDelivered(subject, headers.fields, body)
      : digestOf(subject, headers.block.join(), body);
  return { seq: Number(seq), time, bytes: body.length, digest };
}

/** Reversible, so a change within one word always changes the digest. */
function mixLow(state: number, word: number): number {
  const product = Math.imul(state ^ word, 0x9e3779b1);
  return product ^ (product >>> 15);
}

function mixHigh(state: number, word: number): number {
  const product = Math.imul(state ^ word, 0x85ebca6b);
  return product ^ (product >>> 13);
}
