import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { notFound } from '#collect/jetstream/errors.ts';
import type { AccountQueries } from '#contract/contract.ts';
import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import { err, ok } from '#lib/result.ts';
import { accountLimitsReply, consumerListPage, streamListPage } from '#wire/ops/account.ts';
import { consumerInfoReply } from '#wire/ops/consumer-info.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { accountClient, streamClient } from '#commands/stream-client.ts';

/**
 * Maximum pages of 256 to read. An account with more is listed only in part.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L454
 */
const maxPages = 80;

type Args<Name extends keyof AccountQueries> = AccountQueries[Name]['args'];

export async function accountStreams(
  deps: PipelineDeps,
  place: Args<'accountStreams'>,
  signal: AbortSignal,
): Queried<AccountQueries['accountStreams']['value']> {
  const read = await accountClient(deps, place).list(['STREAM', 'LIST'], streamListPage, { signal, maxPages });
  if (!read.ok) return read;
  const { items, total, complete } = read.value;
  return ok({ streams: items, total, complete });
}

export function accountLimits(
  deps: PipelineDeps,
  place: Args<'accountLimits'>,
): Queried<AccountQueries['accountLimits']['value']> {
  return accountClient(deps, place).request(['INFO'], '', accountLimitsReply);
}

export async function streamConsumers(
  deps: PipelineDeps,
  { stream }: Args<'streamConsumers'>,
  signal: AbortSignal,
): Queried<AccountQueries['streamConsumers']['value']> {
  const read = await streamClient(deps, streamPlace(stream)).consumers(consumerListPage, { signal, maxPages });
  if (!read.ok) return read;
  const { items, complete } = read.value;
  return ok({ consumers: items.filter(({ config }) => !config.direct && !config.sourcing), complete });
}

/** `null`: the stream has no such consumer. */
export function findConsumer(deps: PipelineDeps, key: ConsumerKey): Queried<ConsumerInfoResult | null> {
  const { stream, name } = consumerPlace(key);
  return streamClient(deps, streamPlace(stream)).findConsumer(name, consumerInfoReply);
}

export async function consumerDetail(
  deps: PipelineDeps,
  { consumer }: Args<'consumerDetail'>,
): Queried<ConsumerInfoResult> {
  const found = await findConsumer(deps, consumer);
  const { stream, name } = consumerPlace(consumer);
  // Not every user may ask the meta leader.
  if (!found.ok)
    return found.error.kind === 'denied'
      ? streamClient(deps, streamPlace(stream)).consumerInfo(name, consumerInfoReply)
      : found;
  return found.value === null ? err(notFound('consumer')) : ok(found.value);
}
