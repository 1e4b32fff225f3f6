import type { ConsumerInfoResult } from '../../domain/account/queries/consumer';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { consumerPlace, streamPlace, type ConsumerKey } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import type { Result } from '../../lib/result';
import { consumerInfoReply } from '../../wire/ops/consumer-info';
import type { PipelineDeps } from '../deps';
import { requestApi } from './api-request';

/** `JSConsumerNotFoundErr` */
export const consumerNotFound = 10014;

/** Below the half second for which servers hold back what the leader may know better (ms). */
const delayedErrorThreshold: DurationMs = 400;

/**
 * What the leader of a consumer tells of it. The meta leader says at once that there is none. From 2.14.10 and 2.15.3 on a
 * server says so, too, of one that it is to hold and has not made yet, and holds that back: then it is asked once more.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_api.go#L5713-L5721
 */
export async function requestConsumerInfo(
  deps: PipelineDeps,
  key: ConsumerKey,
): Promise<Result<ConsumerInfoResult, AccountQueryFailure>> {
  const { stream, name } = consumerPlace(key);
  const place = streamPlace(stream);
  const ask = () => requestApi(deps, place, ['CONSUMER', 'INFO', place.name, name], '', consumerInfoReply);
  const askedAt = deps.clock.now();
  const info = await ask();
  const isMissing = !info.ok && info.error.kind === 'refused' && info.error.code === consumerNotFound;
  return isMissing && deps.clock.now() - askedAt >= delayedErrorThreshold ? ask() : info;
}
