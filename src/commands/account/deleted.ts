import { binsOf, longestRanges, maxDeletedListed, rangesOf, rangesShown } from '../../domain/account/queries/deleted';
import type { DeletedMap } from '../../domain/account/queries/messages';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { ok, type Result } from '../../lib/result';
import { deletedDetailsReply } from '../../wire/ops/stream-content';
import type { PipelineDeps } from '../deps';
import { requestApi } from './api-request';
import { streamFacts } from './stream-facts';

/** A list of half a million sequences takes a while (ms). */
const detailsDeadline = 15_000;

/** Finds the deleted messages between the first and the last sequence, and counts the lost ones. */
export async function deleted(
  deps: PipelineDeps,
  { stream }: { readonly stream: StreamKey },
): Promise<Result<DeletedMap, AccountQueryFailure>> {
  const place = streamPlace(stream);
  const facts = await streamFacts(deps, place);
  if (!facts.ok) return facts;
  const { firstSeq, lastSeq, deleted: count } = facts.value;
  if (count > maxDeletedListed) return ok({ firstSeq, lastSeq, count, lost: null, map: { kind: 'tooMany' } });
  const tokens = ['STREAM', 'INFO', place.name];
  const details = await requestApi(
    deps,
    place,
    tokens,
    '{"deleted_details":true}',
    deletedDetailsReply,
    detailsDeadline,
  );
  if (!details.ok) return details;
  const known = details.value;
  return ok({
    firstSeq: known.firstSeq,
    lastSeq: known.lastSeq,
    count: known.deleted.length,
    lost: known.lost,
    map: listed(known.deleted, known.firstSeq, known.lastSeq),
  });
}

function listed(
  sequences: Parameters<typeof rangesOf>[0],
  first: DeletedMap['firstSeq'],
  last: DeletedMap['lastSeq'],
): DeletedMap['map'] {
  const ranges = rangesOf(sequences);
  return {
    kind: 'listed',
    ranges: longestRanges(ranges, rangesShown),
    rangeCount: ranges.length,
    bins: binsOf(ranges, first, last),
  };
}
