import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { consumerInfoReply } from '#wire/ops/consumer-info.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { isRefusal, requestApi, type Queried } from './api-request.ts';

/**
 * Just under the half second by which servers delay an error that the leader may contradict (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L1045
 */
const delayedErrorThreshold: DurationMs = 400;

/**
 * Requests a consumer's info from its leader. The meta leader responds immediately if the consumer does not exist. From
 * 2.14.10 and 2.15.3 on, a server also reports "not found", after a delay, for a consumer that is assigned to it but
 * not created yet. In that case the request is retried once.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_api.go#L5713-L5721
 */
export async function requestConsumerInfo(deps: PipelineDeps, key: ConsumerKey): Queried<ConsumerInfoResult> {
  const { stream, name } = consumerPlace(key);
  const place = streamPlace(stream);
  const ask = () => requestApi(deps, place, ['CONSUMER', 'INFO', place.name, name], '', consumerInfoReply);
  const askedAt = deps.clock.now();
  const info = await ask();
  const isMissing = !info.ok && isRefusal(info.error, 'consumerNotFound');
  return isMissing && deps.clock.now() - askedAt >= delayedErrorThreshold ? ask() : info;
}
