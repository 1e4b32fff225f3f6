import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { subjectsTakenTwice } from '#domain/cluster/model/upstreams.ts';
import { excess } from '#domain/cluster/balance/bounds.ts';
import type { StreamReading } from '#domain/cluster/balance/reading.ts';
import { acceptedBetween } from '#domain/cluster/balance/removal.ts';
import type { LinkLedger } from './link-ledger.ts';

/** Long enough that a poll's difference between the two ends does not matter (ms). */
const period: DurationMs = 20_000;

/** Messages that a stream seems to have stored both directly and through a source. */
export interface Doubled {
  readonly subjects: readonly string[];
  readonly since: LocalMs;
  readonly lastAt: LocalMs;
}

/**
 * A stream that listens on its upstream's subjects gets each message twice, unless the leaf node connection denies them or
 * they have a `Nats-Msg-Id`. So the overlap counts only while the stream stores that much more than its links deliver.
 */
export class Doubling {
  readonly found = new WeakMap<LinkLedger, Doubled>();
  #mark: { readonly stream: StreamReading; readonly positions: ReadonlyMap<LinkLedger, number> } | null = null;

  enter({ account }: StreamModel, stream: StreamReading, ledgers: readonly LinkLedger[]): void {
    const mark = this.#mark;
    const { at } = stream.stamp;
    // A link that is new begins a period at once.
    const isWithinPeriod = mark !== null && at - mark.stream.stamp.at < period;
    if (stream.config.subjects.length === 0 || (isWithinPeriod && ledgers.every((one) => mark.positions.has(one))))
      return;
    const positions = new Map(ledgers.map((one) => [one, one.position.least - one.skipped.least]));
    this.#mark = { stream, positions };
    if (mark === null || isWithinPeriod) return;
    const passedBy = (one: LinkLedger) => excess(positions.get(one) ?? 0, mark.positions.get(one) ?? Infinity);
    const copied = ledgers.reduce((sum, one) => sum + (one.takesAll ? passedBy(one) : 0), 0);
    const surplus = excess(acceptedBetween(mark.stream, stream), copied);
    for (const one of ledgers) {
      const { upstream, latest } = one;
      if (upstream.account !== account || passedBy(one) === 0 || 2 * surplus < passedBy(one)) continue;
      const subjects = subjectsTakenTwice(stream.config.subjects, latest.link.filters, upstream.latest.config.subjects);
      if (subjects.length === 0) continue;
      this.found.set(one, { subjects, since: this.found.get(one)?.since ?? mark.stream.stamp.at, lastAt: at });
    }
  }
}
