/** A larger buffer is not kept for the next message (bytes). */
const keptBytes = 256 * 1024;

/**
 * Holds back the start of a message until its end has come. nats.ws copies what is no `ArrayBuffer`, and grows a new
 * buffer for each message that comes in parts. V8 pays for all those bytes with collections of the whole heap.
 */
export class WholeMessages {
  #held = new Uint8Array();
  #length = 0;

  /** `whole`: how many of the bytes belong to messages that end in them. Returns those messages, if there are any. */
  take(bytes: Uint8Array, whole: number): ArrayBuffer | null {
    const messages = whole === 0 ? null : this.#complete(bytes.subarray(0, whole));
    const length = this.#length + bytes.length - whole;
    if (length > this.#held.length) this.#held = new Uint8Array(this.#held.buffer.transfer(2 * length));
    this.#held.set(bytes.subarray(whole), this.#length);
    this.#length = length;
    return messages;
  }

  #complete(end: Uint8Array): ArrayBuffer {
    const messages = Buffer.allocUnsafeSlow(this.#length + end.length);
    messages.set(this.#held.subarray(0, this.#length));
    messages.set(end, this.#length);
    this.#length = 0;
    if (this.#held.length > 2 * keptBytes) this.#held = new Uint8Array(this.#held.buffer.transfer(0));
    return messages.buffer;
  }
}
