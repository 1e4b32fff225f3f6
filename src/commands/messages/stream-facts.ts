import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import type { StreamAddress } from '#domain/base/ids.ts';
import { ok } from '#lib/result.ts';
import { streamFactsReply } from '#wire/ops/stream-content.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { requestStreamInfo, type Queried } from '#commands/account/api-request.ts';

/** Requests a stream's state from its leader. */
export async function streamFacts(deps: PipelineDeps, place: StreamAddress): Queried<StreamFacts> {
  const answer = await requestStreamInfo(deps, place, streamFactsReply);
  return answer.ok ? ok({ ...answer.value, asOf: deps.clock.now() }) : answer;
}
