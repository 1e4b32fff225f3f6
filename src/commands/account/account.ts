import type { AccountInfoQueries } from '../../domain/account/queries/account';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { streamPlace } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import { err, ok, type Result } from '../../lib/result';
import type { Family } from '../../wire/decoded';
import { accountLimitsReply, consumerListPage, streamListPage, type Page } from '../../wire/ops/account';
import type { PipelineDeps } from '../deps';
import { requestApi, type ApiAddress } from './api-request';

/** The servers wait 4 s themselves for leaders that do not answer, and name those then (ms). */
const listDeadline: DurationMs = 6_000;
/** Pages of 256 that are read: an account with more is told of in part. */
const maxPages = 80;

type AccountInfoResult<Name extends keyof AccountInfoQueries> = Promise<
  Result<AccountInfoQueries[Name]['value'], AccountQueryFailure>
>;
type Args<Name extends keyof AccountInfoQueries> = AccountInfoQueries[Name]['args'];

export async function accountStreams(
  deps: PipelineDeps,
  place: Args<'accountStreams'>,
  signal: AbortSignal,
): AccountInfoResult<'accountStreams'> {
  const read = await pages(deps, place, ['STREAM', 'LIST'], streamListPage, signal);
  if (!read.ok) return read;
  const { items, total, complete } = read.value;
  return ok({ streams: items, total, complete });
}

export function accountLimits(deps: PipelineDeps, place: Args<'accountLimits'>): AccountInfoResult<'accountLimits'> {
  return requestApi(deps, place, ['INFO'], '', accountLimitsReply);
}

export async function streamConsumers(
  deps: PipelineDeps,
  { stream }: Args<'streamConsumers'>,
  signal: AbortSignal,
): AccountInfoResult<'streamConsumers'> {
  const place = streamPlace(stream);
  const read = await pages(deps, place, ['CONSUMER', 'LIST', place.name], consumerListPage, signal);
  if (!read.ok) return read;
  const { items, complete } = read.value;
  return ok({ consumers: items.filter(({ config }) => !config.direct && !config.sourcing), complete });
}

/** One page after the other: a list has no other order that would hold while it is read. */
async function pages<Item>(
  deps: PipelineDeps,
  place: ApiAddress,
  tokens: readonly string[],
  family: Family<Page<Item>>,
  signal: AbortSignal,
): Promise<Result<{ items: readonly Item[]; total: number; complete: boolean }, AccountQueryFailure>> {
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
    // A page behind the end, where something was deleted meanwhile, tells no total.
    total = Math.max(answer.value.total, items.length + missing);
    if (offset >= total) return ok({ items, total, complete: missing === 0 });
  }
  return ok({ items, total, complete: false });
}
