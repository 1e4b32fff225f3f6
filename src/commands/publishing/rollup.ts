import { rolledUpSubjects, type RollupArgs, type RollupPlan } from '#domain/publishing/rollup.ts';
import { add, type Count } from '#domain/base/count.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { streamInfoReply } from '#wire/ops/stream-info.ts';
import { countMatching } from '#commands/asset-preflight.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { checkAcks } from '#commands/plan-facts.ts';
import { streamClient } from '#commands/stream-client.ts';

/** Asks the stream's leader how much a message would purge. */
export async function planRollup(deps: PipelineDeps, args: RollupArgs): Queried<RollupPlan> {
  const place = streamPlace(args.stream);
  const info = await streamClient(deps, place).info(streamInfoReply);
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
