/** 32 unguessable hex digits. `crypto.randomUUID` is unavailable on pages served over plain HTTP. */
export function randomId(): string {
  return crypto.getRandomValues(new Uint8Array(16)).toHex();
}
