import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err } from '#lib/result.ts';
import type { SequencedMessageHead } from '#wire/ops/message-head.ts';
import { readBatch, unasked } from '#commands/account/content-access.ts';
import { requestMessageHead } from '#commands/asset-preflight.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { bodyOf } from './message.ts';
import { isInOtherDomain } from './request-message.ts';

/**
 * The first match from a sequence on, without its headers and body. It is for polls, so it sends nothing that the user's
 * permissions deny, and nothing to another domain, where a large reply would close a leaf node connection.
 */
export async function nextMessageHead(
  deps: PipelineDeps,
  stream: StreamKey,
  seq: Count,
  filter: string,
): Queried<SequencedMessageHead | null> {
  const place = streamPlace(stream);
  const subject = [...(deps.apiPrefix(place.account, place.domain) ?? []), 'STREAM', 'MSG', 'GET', place.name];
  const request = { subject, body: bodyOf({ seq, next_by_subj: filter }) };
  const over = deps.senders.over(place.account, request);
  if (deps.senders.refusal({ ...request, ...(over !== null && { over }) }) !== null) return err({ kind: 'noAccess' });
  if (isInOtherDomain(deps, place)) return err({ kind: 'tooLargeForLeaf' });
  return readBatch(deps, unasked, stream, (apart) => requestMessageHead(apart, place, request.body), 0);
}
