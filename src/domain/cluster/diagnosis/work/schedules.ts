import type { ConsumerReading } from '#domain/cluster/balance/reading.ts';
import { hasClient } from '#domain/cluster/model/consumer-plan.ts';
import type { ReportedStreamConfig } from '#domain/replies/jsz.ts';

/**
 * Whether the retention removes a schedule before its time. A schedule is a message on a subject of its own, and fires
 * only if it is still stored. An interest stream drops at once what no filter matches, and both kinds what is acknowledged.
 * https://github.com/nats-io/nats-server/blob/v2.15.4/server/stream.go#L7366
 */
export function removesSchedules(
  { retention, subjects }: ReportedStreamConfig,
  consumers: readonly ConsumerReading[],
): boolean {
  const isUnused = ({ row }: ConsumerReading) => !hasClient(row) && row.ackFloor.consumerSeq === 0;
  // A consumer that nobody reads may be there to hold them.
  if (retention === 'interest') return consumers.length === 1 || !consumers.some(isUnused);
  const readsAll = ({ config: { filterSubjects: filters } }: ConsumerReading) =>
    filters.length === 0 || filters.includes('>') || subjects.every((subject) => filters.includes(subject));
  return consumers.some((one) => readsAll(one) && !isUnused(one));
}
