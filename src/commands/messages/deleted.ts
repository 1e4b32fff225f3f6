import { binsOf, longestRanges, maxDeletedListed, rangesOf, rangesShown } from '#domain/messages/reading/deleted.ts';
import type { DeletedMap } from '#domain/messages/reading/messages.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { deletedDetailsReply } from '#wire/ops/stream-content.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';
import { streamFacts } from './stream-facts.ts';

/** A list of half a million sequences takes a while (ms). */
const detailsDeadline = 15_000;

/** Finds the deleted messages between the first and the last sequence, and counts the lost ones. */
export async function deleted(deps: PipelineDeps, { stream }: { readonly stream: StreamKey }): Queried<DeletedMap> {
  const place = streamPlace(stream);
  const facts = await streamFacts(deps, place);
  if (!facts.ok) return facts;
  const { firstSeq, lastSeq, deleted: count } = facts.value;
  if (count > maxDeletedListed) return ok({ firstSeq, lastSeq, count, lost: null, map: { kind: 'tooMany' } });
  const details = await streamClient(deps, place).info(
    deletedDetailsReply,
    '{"deleted_details":true}',
    detailsDeadline,
  );
  if (!details.ok) return details;
  const known = details.value;
  const ranges = rangesOf(known.deleted);
  return ok({
    firstSeq: known.firstSeq,
    lastSeq: known.lastSeq,
    count: known.deleted.length,
    lost: known.lost,
    map: {
      kind: 'listed',
      ranges: longestRanges(ranges, rangesShown),
      rangeCount: ranges.length,
      bins: binsOf(ranges, known.firstSeq, known.lastSeq),
    },
  });
}
