import { second } from '#domain/config/schema/duration.ts';
import { ownConsumerPrefix } from '#domain/streaming/move/names.ts';
import { isRefusal } from '#collect/jetstream/errors.ts';
import { randomId } from '#lib/random-id.ts';
import { ok } from '#lib/result.ts';
import type { Attempt } from './context.ts';
import type { CopyEnds } from './copy-range.ts';

/** The consumer also goes by itself if this page is closed. */
export async function withTemporaryConsumer<Value>(
  { stream, minReplicas }: CopyEnds,
  settings: object,
  use: (name: string) => Attempt<Value>,
): Attempt<Value> {
  const name = ownConsumerPrefix + randomId();
  const config = { ...settings, name, mem_storage: true, num_replicas: minReplicas, inactive_threshold: 15 * second };
  const created = await stream.changeConsumer('CREATE', name, { stream_name: stream.name, config });
  if (!created.ok) return created;
  const result = await use(name);
  await stream.changeConsumer('DELETE', name, null);
  return result;
}

/** A 2.10 server tells its `max_ack_pending` only by refusing a higher one. 0: no limit. */
export async function probeAckPending(ends: CopyEnds): Attempt<number> {
  const settings = { ack_policy: 'explicit', deliver_policy: 'new', max_ack_pending: 2 ** 31 - 1 };
  const tried = await withTemporaryConsumer(ends, settings, () => Promise.resolve(ok(0)));
  if (tried.ok || tried.error.kind !== 'targetRefused') return tried;
  const { failure } = tried.error;
  const limit =
    failure.kind === 'refused' && isRefusal(failure, 'ackPendingExceeded') ? /\d+$/.exec(failure.description) : null;
  return limit === null ? tried : ok(Number(limit[0]));
}
