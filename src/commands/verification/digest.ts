import { treatmentsOf } from '#domain/copying/headers.ts';
import type { StoredMessage } from '#wire/ops/stored-message.ts';
import type { DigestedMessage } from './reader.ts';

type HeaderFields = readonly (readonly [string, string])[];

/** The two halves of the digest that is being made. */
const state = new Int32Array(2);
/** Making a view takes as long as digesting 100 bytes, and most bodies share their buffer with the one before. */
let words: DataView = new DataView(new ArrayBuffer(0));

/**
 * 53 bits of a message's subject, headers and body. It finds damage, not forgery: a cryptographic hash in JavaScript
 * would take several times as long as the read. It leaves out the conditions of a publish and the marks of a batch,
 * because a mirror removes them.
 */
export function digestOf(subject: string, headers: HeaderFields, body: Uint8Array): number {
  state[0] = 0;
  state[1] = body.length;
  mixText(subject);
  for (const [name, value] of headers) {
    if (name.startsWith('Nats-') && treatmentsOf(name).mirror !== 'kept') continue;
    mixText(name);
    mixText(value);
  }
  mixBytes(body);
  return (state[1] >>> 11) * 2 ** 32 + (state[0] >>> 0);
}

function mixText(text: string): void {
  let low = mixLow(state[0] ?? 0, ~text.length);
  let high = mixHigh(state[1] ?? 0, low);
  for (let at = 0; at < text.length; at += 1) {
    low = mixLow(low, text.charCodeAt(at));
    high = mixHigh(high, low);
  }
  state[0] = low;
  state[1] = high;
}

function mixBytes({ buffer, byteOffset, length }: Uint8Array): void {
  if (words.buffer !== buffer) words = new DataView(buffer);
  const view = words;
  const end = (byteOffset + length) | 0;
  let low = state[0] ?? 0;
  let high = state[1] ?? 0;
  let at = byteOffset | 0;
  for (; at + 4 <= end; at += 4) {
    low = mixLow(low, view.getInt32(at, true));
    high = mixHigh(high, low);
  }
  for (; at < end; at += 1) {
    low = mixLow(low, view.getUint8(at));
    high = mixHigh(high, low);
  }
  state[0] = low;
  state[1] = high;
}

export function digested({ seq, time, subject, headers, body }: StoredMessage): DigestedMessage {
  const digest = digestOf(subject, headers.kind === 'read' ? headers.fields : [['', headers.block.toHex()]], body);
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
