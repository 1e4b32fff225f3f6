import type { Clock } from '#domain/base/clock.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { PollBudget, PollCost } from '#collect/rounds/budget.ts';
import { periods } from '#collect/rounds/periods.ts';
import type { ShownConsumers } from './stream-source.ts';

/** All long lists of consumers on screen take this much of the budget together. They come uncompressed. */
const listShare = 0.15;

/** Gives each list on screen a period of its own, so that a long one delays no short one, and no single consumer. */
export class ListPace {
  #reads = new Map<StreamKey, { readonly at: LocalMs; readonly cost: PollCost }>();

  constructor(
    private readonly clock: Pick<Clock, 'now'>,
    private readonly budget: PollBudget,
  ) {}

  /** Reads unless the last read is not paid for. Resolves with the cost that is left to the caller's schedule. */
  async run({ stream, name }: ShownConsumers, read: () => Promise<PollCost | null>): Promise<PollCost | null> {
    if (name !== undefined) return read();
    const now = this.clock.now();
    const period = [...this.#reads.values()].reduce((sum, { cost }) => sum + cost, 0) / listShare;
    this.#reads = new Map([...this.#reads].filter(([, { at }]) => Math.abs(now - at) < period));
    if (this.#reads.has(stream)) return 0;
    const cost = await read();
    if (cost === null || cost / listShare <= periods.details) return cost;
    this.#reads.set(stream, { at: now, cost });
    this.budget.charge(cost);
    return 0;
  }
}
