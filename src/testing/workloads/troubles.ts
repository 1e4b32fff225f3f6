import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Severity } from '#domain/cluster/diagnosis/finding.ts';
import type { Combination } from './combinations.ts';
import type { Diary, Span, WorkerDiary } from './diary.ts';
import { consumerCounts, streamCounts } from './true-counts.ts';

/** Each of these findings would tell of a trouble, at this severity or a worse one. */
type Tellers = Readonly<Partial<Record<FindingCode, Severity>>>;

/** Something that really went wrong. */
export interface TrueTrouble {
  readonly kind:
    | 'removed unread'
    | 'removed unacknowledged'
    | 'acknowledged after its removal'
    | 'given up'
    | 'uncovered'
    | 'refused'
    | 'stopped';
  /** `null`: it is the stream's. */
  readonly worker: WorkerDiary | null;
  /** Of messages. */
  readonly count: number;
  readonly isSustained: boolean;
  readonly tellers: Tellers;
  /** One of these must be raised even if the servers do not reveal the trouble itself. */
  readonly symptoms?: Tellers;
}

const stops: Tellers = { consumerStalled: 'P2', consumerUnbound: 'P2', consumerNoPulls: 'P3', consumerPaused: 'P3' };
const retries: Tellers = {
  consumerRedelivering: 'P3',
  consumerStalled: 'P3',
  ackFloorStuck: 'P3',
  consumerOverrun: 'P3',
  consumerExpiring: 'P3',
  consumerMissed: 'P3',
};
const at = (time: number): Span => ({ from: time, to: time });
/** As long as a poll of consumers (ms). */
export const step = 15_000;

function removalTellers({ limit, retention }: Combination): Tellers {
  if (limit === 'age') return { consumerExpiring: 'P1' };
  if (limit === 'ttl') return { consumerMissed: 'P2' };
  if (limit === 'rollup' || (limit === 'latest' && retention === 'limits')) return { consumerMissed: 'P3' };
  return { consumerOverrun: 'P1' };
}

/** Empty for a healthy workload. `traffic`: while publishers ran. `end`: of the watch. */
export function troublesOf(diary: Diary, traffic: Span, end: number): readonly TrueTrouble[] {
  const times = Array.from({ length: (traffic.to - traffic.from) / step + 1 }, (_, n) => traffic.from + n * step);

  /** Sustained: it happened in four different steps. */
  function growing(
    trouble: Omit<TrueTrouble, 'isSustained' | 'count'>,
    countAt: (time: number) => number,
  ): TrueTrouble[] {
    const rises = times.filter((time) => countAt(time) > countAt(time - step));
    const count = countAt(end);
    return count === 0 ? [] : [{ ...trouble, count, isSustained: rises.length >= 4 }];
  }

  function ofWorker(worker: WorkerDiary): TrueTrouble[] {
    const counts = (time: number) => consumerCounts(diary, worker, at(time));
    const records = [...worker.received.values()];
    const givenUp = (time: number) => records.filter((one) => (one.givenUp?.from ?? Infinity) <= time).length;
    const tellers = removalTellers(diary.combination);
    const dropped = diary.published.flatMap(({ seq, removed }) => {
      const record = worker.received.get(seq);
      const isDropped = removed && record && !record.acked && !record.givenUp && worker.reader.ackPolicy !== 'none';
      return isDropped ? { at: removed.to, isRetried: record.deliveries.length > 1 } : [];
    });
    // Until a message is delivered again, nobody but its worker can know that it will not be processed.
    const isRetried = dropped.filter((one) => one.isRetried).length > dropped.length / 2;
    const ofDropped = isRetried ? tellers : Object.fromEntries(Object.keys(tellers).map((code) => [code, 'P3']));
    const late = counts(end).failed.least - givenUp(end) - dropped.length;
    const losses = [
      ...growing({ kind: 'removed unread', worker, tellers }, (time) => counts(time).removedUnread.least),
      ...growing(
        { kind: 'removed unacknowledged', worker, tellers: ofDropped, ...(isRetried && { symptoms: retries }) },
        (time) => dropped.filter((one) => one.at <= time).length,
      ),
      ...growing({ kind: 'given up', worker, tellers: { consumerMaxDeliver: 'P2' } }, givenUp),
    ];
    if (late > 0)
      losses.push({ kind: 'acknowledged after its removal', worker, count: late, isSustained: false, tellers });
    const hasStoodSince = (time: number) => {
      const { waiting, outstanding, acknowledged } = counts(time);
      return waiting.least + outstanding.least > 0 && acknowledged.least === counts(end).acknowledged.most;
    };
    if (!hasStoodSince(end - 3 * step)) return losses;
    // Where messages are lost meanwhile, the finding about that is the one that is asked for.
    const isSustained = hasStoodSince(end - 8 * step) && losses.length === 0;
    return [...losses, { kind: 'stopped', worker, count: 0, isSustained, tellers: stops }];
  }

  const uncovered: Tellers =
    diary.combination.retention === 'interest'
      ? { messagesDiscarded: 'P3' }
      : { messagesUnreachable: 'P2', messagesDiscarded: diary.combination.limit === 'rollup' ? 'P3' : 'P2' };
  return [
    ...diary.workers.flatMap(ofWorker),
    ...growing(
      { kind: 'uncovered', worker: null, tellers: uncovered },
      (time) => streamCounts(diary, at(time)).uncovered.least,
    ),
    ...growing(
      { kind: 'refused', worker: null, tellers: { streamFull: 'P2' } },
      (time) => diary.refusedAt.filter((one) => one <= time).length,
    ),
  ];
}
