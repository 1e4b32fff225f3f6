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

/** One sequence, with what each side has there. `undefined`: nothing. */
export interface AlignedMessage {
  readonly seq: number;
  readonly times: readonly (number | undefined)[];
  readonly digests: readonly (number | undefined)[];
}

/** Empties the queues side by side, up to a sequence. Every comparison of streams or replicas is made of this. */
export function* aligned(sides: readonly ReplicaDigests[], to: number): Generator<AlignedMessage> {
  for (;;) {
    const { seq } = sides.reduce((first, one) => (one.seq < first.seq ? one : first));
    if (seq > to) return;
    const times = sides.map((one) => (one.seq === seq ? one.time : undefined));
    yield { seq, times, digests: sides.map((one) => one.take(seq)) };
  }
}
