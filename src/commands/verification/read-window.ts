import type { Clock } from '../../domain/base/clock';
import type { DurationMs } from '../../domain/base/time';

const [minBytes, maxBytes] = [32 * 1024, 2 * 1024 * 1024];
/** Polls wait behind a batch, so it should cross the link in about this time. */
const target: DurationMs = 500;

/** Fits the size of batches to the speed of the link. */
export class ReadWindow {
  #bytes = minBytes;

  constructor(private readonly clock: Pick<Clock, 'now'>) {}

  async read<Value>(batch: (maxBytes: number) => Promise<Value>): Promise<Value> {
    const from = this.clock.now();
    const value = await batch(this.#bytes);
    const factor = Math.min(2, target / Math.max(1, this.clock.now() - from));
    this.#bytes = Math.round(Math.min(maxBytes, Math.max(minBytes, this.#bytes * factor)));
    return value;
  }
}
