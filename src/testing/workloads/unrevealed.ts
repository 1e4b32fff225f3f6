import type { Diary, WorkerDiary } from './diary';
import type { TrueTrouble } from './troubles';

const redeliveriesOf = ({ received }: WorkerDiary) =>
  [...received.values()].reduce((sum, { deliveries }) => sum + deliveries.length - 1, 0);

/** Why the servers' figures need not show a trouble, or `null` if they must. The manual lists the same cases. */
export function whyUnrevealed(
  diary: Diary,
  { kind, worker, count }: TrueTrouble,
  hasAdvisories: boolean,
): string | null {
  const { limit } = diary.combination;
  const isFiltered = worker?.reader.filter.some((subject) => subject !== '*') === true;
  const takesOldest = limit === 'messages' || limit === 'bytes' || limit === 'age';
  const redeliveries = (worker ? [worker] : diary.workers).reduce((sum, one) => sum + redeliveriesOf(one), 0);

  if (kind === 'removed unacknowledged' && limit === 'rollup')
    return 'a rollup takes outstanding messages without an advisory';
  if (kind === 'removed unacknowledged' && !hasAdvisories && (limit !== 'messages' || isFiltered))
    return 'without advisories, the removal of an outstanding message looks like its ack';
  if (kind === 'given up' && !hasAdvisories && (limit === 'latest' || limit === 'rollup'))
    return 'without advisories, a failed message that is replaced before the next poll leaves no trace';
  if ((kind === 'removed unread' || kind === 'uncovered') && redeliveries >= count)
    return 'redeliveries are counted with first deliveries';
  if (kind === 'removed unread' && isFiltered && (!takesOldest || worker.received.size > count))
    return 'arrivals within a filter are not counted';
  if (kind === 'refused' && count < diary.published.length / (limit === 'perSubjectNew' ? 1 : 2))
    return 'refusals are not counted, and most writes found room';
  return null;
}
