import type { DigestedMessage } from './reader.ts';

/** A queue of one replica's messages. It holds plain numbers: an object for each would keep the garbage collector busy. */
export class ReplicaDigests {
  readonly #sequences: number[] = [];
  readonly #times: number[] = [];
  readonly #digests: number[] = [];
  #taken = 0;

  /** Of the first message. `Infinity`: none is left. */
  get seq(): number {
    return this.#sequences[this.#taken] ?? Infinity;
  }

  get time(): number {
    return this.#times[this.#taken] ?? Infinity;
  }

  add({ seq, time, digest }: DigestedMessage): void {
    this.#sequences.push(seq);
    this.#times.push(time);
    this.#digests.push(digest);
  }

  /** Removes the first message if it has this sequence, and returns its digest. */
  take(seq: number): number | undefined {
    return this.seq === seq ? this.#digests[this.#taken++] : undefined;
  }
}
