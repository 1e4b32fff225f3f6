import { sha256 } from '@noble/hashes/sha2.js';

/** Tells a message from one that has its sequence in a channel that has started over. */
export interface MessageStamp {
  readonly sequence: number;
  /** Nanoseconds since 1970. */
  readonly timestamp: bigint;
}

export interface ChannelMessage extends MessageStamp {
  readonly body: Uint8Array;
}

/** SHA-256 over each message's sequence, timestamp and length, as 8 bytes big-endian each, and then its body. */
export class MessageDigest {
  messages = 0;
  last: MessageStamp | null = null;
  #hash = sha256.create();
  readonly #head = new DataView(new ArrayBuffer(24));

  add({ sequence, timestamp, body }: ChannelMessage): void {
    this.#head.setBigUint64(0, BigInt(sequence));
    this.#head.setBigUint64(8, timestamp);
    this.#head.setBigUint64(16, BigInt(body.length));
    this.#hash.update(new Uint8Array(this.#head.buffer)).update(body);
    this.messages += 1;
    this.last = { sequence, timestamp };
  }

  copy(): MessageDigest {
    const copy = new MessageDigest();
    copy.messages = this.messages;
    copy.last = this.last;
    copy.#hash = this.#hash.clone();
    return copy;
  }

  get hex(): string {
    return this.#hash.clone().digest().toHex();
  }
}
