/**
 * 53 bits of a message's subject, headers and body. It finds damage, not forgery: a cryptographic hash in JavaScript
 * would take several times as long as the read.
 */
export function digestOf(subject: string, headers: string, body: Uint8Array): number {
  const head = `${subject} ${headers}`;
  let low = head.length;
  let high = body.length;
  for (let at = 0; at < head.length; at += 1) {
    low = mixLow(low, head.charCodeAt(at));
    high = mixHigh(high, low);
  }
  for (let at = 0; at < body.length; at += 4) {
    low = mixLow(low, wordAt(body, at));
    high = mixHigh(high, low);
  }
  return (high >>> 11) * 2 ** 32 + (low >>> 0);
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

function wordAt(bytes: Uint8Array, at: number): number {
  return (bytes[at] ?? 0) | ((bytes[at + 1] ?? 0) << 8) | ((bytes[at + 2] ?? 0) << 16) | ((bytes[at + 3] ?? 0) << 24);
}
