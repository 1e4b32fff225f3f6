import type { StreamFacts } from '#domain/messages/reading/messages.ts';
import type { StreamAddress } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import { streamFactsReply } from '#wire/ops/stream-content.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { streamClient } from '#commands/stream-client.ts';

/** Requests a stream's state from its leader. */
export async function streamFacts(deps: PipelineDeps, place: StreamAddress): Queried<StreamFacts> {
  const answer = await streamClient(deps, place).info(streamFactsReply);
  return answer.ok ? ok({ ...answer.value, asOf: deps.clock.now() }) : answer;
}
