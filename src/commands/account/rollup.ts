import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { rolledUpSubjects, type RollupArgs, type RollupPlan } from '../../domain/account/queries/rollup';
import { add, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { readStreamConfig } from '../../domain/config/stream/wire';
import { ok, type Result } from '../../lib/result';
import { matchingReply, streamInfoReply } from '../../wire/ops/stream-info';
import type { PipelineDeps } from '../deps';
import { requestApi } from './api-request';

/** Asks the stream's leader how much a message would purge. */
export async function planRollup(
  deps: PipelineDeps,
  args: RollupArgs,
): Promise<Result<RollupPlan, AccountQueryFailure>> {
  const place = streamPlace(args.stream);
  const tokens = ['STREAM', 'INFO', place.name];
  const info = await requestApi(deps, place, tokens, '', streamInfoReply);
  if (!info.ok) return info;
  const { messages: of, created } = info.value.content;
  // A rollup applies to the subject after the stream's transform, which could be any.
  const isTransformed = readStreamConfig(info.value.config).config.subjectTransform !== null;
  const subjects = isTransformed ? null : rolledUpSubjects(args);
  let messages: Count = subjects === null ? of : 0;
  for (const filter of subjects ?? []) {
    const matching = await requestApi(deps, place, tokens, JSON.stringify({ subjects_filter: filter }), matchingReply);
    if (!matching.ok) return matching;
    messages = add(messages, matching.value ?? of);
  }
  return ok({ subjects, messages, of, basis: JSON.stringify([created, subjects]) });
}
