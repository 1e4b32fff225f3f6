import type { AccountQueries } from '#contract/contract.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { err, ok } from '#lib/result.ts';
import type { Family } from '#wire/decoded.ts';
import { accountLimitsReply, consumerListPage, streamListPage, type Page } from '#wire/ops/account.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { requestApi, type ApiAddress, type Queried } from './api-request.ts';

/**
 * Servers wait 4 s for unresponsive leaders and then list them as missing (ms).
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_cluster.go#L9073
 */
const listDeadline: DurationMs = 6_000;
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
  const read = await pages(deps, place, ['STREAM', 'LIST'], streamListPage, signal);
  if (!read.ok) return read;
  const { items, total, complete } = read.value;
  return ok({ streams: items, total, complete });
}

export function accountLimits(
  deps: PipelineDeps,
  place: Args<'accountLimits'>,
): Queried<AccountQueries['accountLimits']['value']> {
  return requestApi(deps, place, ['INFO'], '', accountLimitsReply);
}

export async function streamConsumers(
  deps: PipelineDeps,
  { stream }: Args<'streamConsumers'>,
  signal: AbortSignal,
): Queried<AccountQueries['streamConsumers']['value']> {
  const place = streamPlace(stream);
  const read = await pages(deps, place, ['CONSUMER', 'LIST', place.name], consumerListPage, signal);
  if (!read.ok) return read;
  const { items, complete } = read.value;
  return ok({ consumers: items.filter(({ config }) => !config.direct && !config.sourcing), complete });
}

/** Reads pages sequentially, because the list has no other order that stays stable while it is read. */
export async function pages<Item>(
  deps: PipelineDeps,
  place: ApiAddress,
  tokens: readonly string[],
  family: Family<Page<Item>>,
  signal: AbortSignal,
): Queried<{ items: readonly Item[]; total: number; complete: boolean }> {
  const items: Item[] = [];
  let missing = 0;
  let total = 0;
  for (let page = 0, offset = 0; page < maxPages; page += 1) {
    if (signal.aborted) return err({ kind: 'aborted' });
    const answer = await requestApi(deps, place, tokens, JSON.stringify({ offset }), family, listDeadline);
    if (!answer.ok) return answer;
    items.push(...answer.value.items);
    missing += answer.value.missing;
    offset += answer.value.limit;
    // A page past the end, after a concurrent deletion, reports no total.
    total = Math.max(answer.value.total, items.length + missing);
    if (offset >= total) return ok({ items, total, complete: missing === 0 });
  }
  return ok({ items, total, complete: false });
}
