import type { Clock } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { newAddress } from './addresses.ts';

/** A page that has not sent a range by then is frozen (ms). */
const rangeDeadline: DurationMs = 60_000;

/** Bytes that a page has been asked for. */
export interface AwaitedRange {
  readonly length: number;
  /** `null`: they will not come. Only the first call counts. */
  readonly settle: (bytes: Uint8Array | null) => void;
}

/** The ranges that all pages have been asked for, by the address to send each to. Nothing else is accepted. */
export class AwaitedRanges {
  readonly #ranges = new Map<string, AwaitedRange>();

  constructor(private readonly clock: Pick<Clock, 'after'>) {}

  /** Returns the address. */
  add(length: number, onSettled: AwaitedRange['settle']): string {
    const address = newAddress();
    const settle = (bytes: Uint8Array | null) => {
      cancel();
      if (this.#ranges.delete(address)) onSettled(bytes);
    };
    const cancel = this.clock.after(rangeDeadline, () => settle(null));
    this.#ranges.set(address, { length, settle });
    return address;
  }

  at(address: string): AwaitedRange | undefined {
    return this.#ranges.get(address);
  }
}
