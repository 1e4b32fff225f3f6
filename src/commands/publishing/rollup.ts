import { rolledUpSubjects, type RollupArgs, type RollupPlan } from '../../domain/publishing/rollup';
import { add, type Count } from '../../domain/base/count';
import { streamPlace } from '../../domain/base/ids';
import { readStreamConfig } from '../../domain/config/stream/wire';
import { ok } from '../../lib/result';
import { streamInfoReply } from '../../wire/ops/stream-info';
import { countMatching } from '../asset-preflight';
import type { PipelineDeps } from '../deps';
import { checkAcks } from '../plan-facts';
import { requestStreamInfo, type Queried } from '../account/api-request';

/** Asks the stream's leader how much a message would purge. */
export async function planRollup(deps: PipelineDeps, args: RollupArgs): Queried<RollupPlan> {
  const place = streamPlace(args.stream);
  const info = await requestStreamInfo(deps, place, streamInfoReply);
  if (!info.ok) return info;
  const acks = rolledUpSubjects(args) === null ? null : await checkAcks(deps, args.stream);
  if (acks?.ok === false) return acks;
  const { messages: of, created } = info.value.content;
  // A rollup applies to the subject after the stream's transform, which could be any.
  const isTransformed = readStreamConfig(info.value.config).config.subjectTransform !== null;
  const subjects = isTransformed ? null : rolledUpSubjects(args);
  let messages: Count = subjects === null ? of : 0;
  for (const filter of subjects ?? []) {
    const matching = await countMatching(deps, place, filter);
    if (!matching.ok) return matching;
    messages = add(messages, matching.value ?? of);
  }
  return ok({ subjects, messages, of, basis: JSON.stringify([created, subjects]) });
}
