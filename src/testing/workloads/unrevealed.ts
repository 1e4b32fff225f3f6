import { shortestPeriods } from '#domain/replies/observation.ts';
import { takes } from './combinations.ts';
import { consumerCounts, transit } from './true-counts.ts';
import type { Diary, WorkerDiary } from './diary.ts';
import type { TrueTrouble } from './troubles.ts';

const redeliveriesOf = ({ received }: WorkerDiary) =>
  [...received.values()].reduce((sum, { deliveries }) => sum + deliveries.length - 1, 0);

/** Why the servers' figures need not show a trouble, or `null` if they must. The manual lists the same cases. */
export function whyUnrevealed(
  diary: Diary,
  { kind, worker, count }: TrueTrouble,
  hasAdvisories: boolean,
  polls: readonly number[],
): string | null {
  const { limit, publisher } = diary.combination;
  const isFiltered = worker?.reader.filter.some((subject) => subject !== '*') === true;
  const redeliveries = (worker ? [worker] : diary.workers).reduce((sum, one) => sum + redeliveriesOf(one), 0);

  if (kind === 'removed unacknowledged' && limit === 'rollup')
    return 'a rollup takes outstanding messages without an advisory';
  if (kind === 'removed unacknowledged' && !hasAdvisories && (limit !== 'messages' || isFiltered))
    return 'without advisories, the removal of an outstanding message looks like its ack';
  if (kind === 'given up' && !hasAdvisories && (limit === 'latest' || limit === 'rollup'))
    return 'without advisories, a failed message that is replaced before the next poll leaves no trace';
  if ((kind === 'removed unread' || kind === 'uncovered') && redeliveries >= count)
    return 'redeliveries are counted with first deliveries';
  if (kind === 'removed unread' && isFiltered && shortBacklogs(diary, worker, polls) < 3)
    return 'arrivals within a filter are not counted';
  if (kind === 'refused' && limit === 'perSubjectNew' && count < diary.published.length)
    return 'neither refusals nor the messages of each subject are counted, and most writes found room';
  if (kind === 'refused' && publisher === 'bursts' && longestFull(diary) < shortestPeriods.streams)
    return 'the stream was full only between two polls';
  return null;
}

/** The longest time from a refusal until a removal may have made room (ms). */
function longestFull({ combination, published, refusedAt, workers }: Diary): number {
  const stored = published.filter(
    ({ subject }) => combination.retention !== 'interest' || workers.some(({ reader }) => takes(reader, subject)),
  );
  const removals = stored.flatMap(({ removed }) => removed ?? []);
  const roomAfter = (time: number) => Math.min(...removals.filter(({ to }) => to >= time).map(({ from }) => from));
  return Math.max(...refusedAt.map((time) => roomAfter(time) - time));
}

/** The polls at which more was waiting than was delivered until the consumer or the stream's start had passed all of it. */
function shortBacklogs(diary: Diary, worker: WorkerDiary, polls: readonly number[]): number {
  const deliveries = [...worker.received].flatMap(([seq, record]) => record.deliveries.map((at) => ({ seq, at })));
  return polls.filter((from, index) => {
    // Only the next poll tells for certain where that backlog ends.
    const upToEnd = diary.published.filter(({ accepted }) => accepted.from <= (polls[index + 1] ?? Infinity));
    const end = upToEnd.at(-1)?.seq ?? 0;
    const to = polls
      .slice(index + 1)
      .find(
        (time) =>
          deliveries.some(({ seq, at }) => seq >= end && at < time - transit) ||
          upToEnd.every(({ removed }) => removed !== undefined && removed.to < time - transit),
      );
    const { waiting } = consumerCounts(diary, worker, { from: from - transit, to: from });
    return (
      to !== undefined && waiting.least > deliveries.filter(({ at }) => at > from - transit && at < to + transit).length
    );
  }).length;
}
