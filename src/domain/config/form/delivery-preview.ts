import { count, type Count } from '#domain/base/count.ts';
import type { ConsumerConfig } from '#domain/config/consumer/fields.ts';

/** A message in the example stream that illustrates deliveries. */
interface Example {
  readonly sequence: number;
  readonly subject: 'a' | 'b';
  /** Published after the consumer was created. */
  readonly isLater: boolean;
}

/** What happens to an example message. `order` starts at 1; `null`: not delivered. */
export interface ExampleDelivery {
  readonly example: Example;
  readonly order: number | null;
  readonly why: 'delivered' | 'before' | 'filtered' | 'notLast';
}

/** Eight existing messages and two published later. */
const examples: readonly Example[] = (['a', 'b', 'a', 'a', 'b', 'a', 'b', 'a', 'b', 'a'] as const).map(
  (subject, index) => ({ sequence: index + 1, subject, isLater: index >= 8 }),
);

/**
 * Which example messages a consumer delivers under its deliver policy. Any filter is shown as matching `a` and not `b`,
 * and any start position is shown in the middle.
 */
export function previewDeliveries({
  deliverPolicy,
  filterSubject,
  filterSubjects,
}: Pick<ConsumerConfig, 'deliverPolicy' | 'filterSubject' | 'filterSubjects'>): readonly ExampleDelivery[] {
  const filters = filterSubject === '' ? filterSubjects : [filterSubject];
  const isFiltered = filters.length > 0 && !filters.includes('>');
  const wanted = examples.filter(({ subject }) => !isFiltered || subject === 'a');
  const begins = startPredicate(deliverPolicy, wanted);
  let order = 0;
  return examples.map((example): ExampleDelivery => {
    if (!wanted.includes(example)) return { example, order: null, why: 'filtered' };
    if (!begins(example))
      return { example, order: null, why: deliverPolicy === 'last_per_subject' ? 'notLast' : 'before' };
    order += 1;
    return { example, order, why: 'delivered' };
  });
}

/** Where a start sequence or start time is shown. */
const exampleStartSequence = 5;

function startPredicate(
  policy: ConsumerConfig['deliverPolicy'],
  wanted: readonly Example[],
): (one: Example) => boolean {
  const present = wanted.filter(({ isLater }) => !isLater);
  switch (policy) {
    case 'all':
      return () => true;
    case 'new':
      return ({ isLater }) => isLater;
    case 'last':
      return ({ sequence }) => sequence >= (present.at(-1)?.sequence ?? 0);
    case 'by_start_sequence':
    case 'by_start_time':
      return ({ sequence }) => sequence >= exampleStartSequence;
    case 'last_per_subject': {
      const last = new Set((['a', 'b'] as const).map((subject) => present.findLast((one) => one.subject === subject)));
      return (one) => one.isLater || last.has(one);
    }
  }
}

/** When an unacknowledged message is redelivered. */
export interface RedeliverySchedule {
  /** The time of each redelivery shown, since the first delivery (ns). */
  readonly again: readonly Count[];
  /** Delivery stops after these. If `false`, it repeats every `every` ns. */
  readonly ends: boolean;
  readonly every: Count;
}

const maxRedeliveriesShown = 6;

export function redeliverySchedule({ ackWait, backoff, maxDeliver }: ConsumerConfig): RedeliverySchedule {
  const waits = backoff.length > 0 ? backoff : [ackWait];
  const last = waits.at(-1) ?? 0;
  const total = maxDeliver === 'unlimited' || maxDeliver <= 0 ? null : Number(maxDeliver);
  const shown = Math.min(total === null ? Math.max(waits.length, 2) : total - 1, maxRedeliveriesShown);
  const again: Count[] = [];
  let at = 0n;
  for (let index = 0; index < shown; index += 1) {
    at += BigInt(waits[index] ?? last);
    again.push(count(at));
  }
  return { again, ends: total !== null && total - 1 <= maxRedeliveriesShown, every: last };
}
