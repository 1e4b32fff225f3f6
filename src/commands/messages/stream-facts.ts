import type { StreamFacts } from '../../domain/messages/reading/messages';
import type { StreamAddress } from '../../domain/base/ids';
import { ok } from '../../lib/result';
import { streamFactsReply } from '../../wire/ops/stream-content';
import type { PipelineDeps } from '../deps';
import { requestStreamInfo, type Queried } from '../account/api-request';

/** Requests a stream's state from its leader. */
export async function streamFacts(deps: PipelineDeps, place: StreamAddress): Queried<StreamFacts> {
  const answer = await requestStreamInfo(deps, place, streamFactsReply);
  return answer.ok ? ok({ ...answer.value, asOf: deps.clock.now() }) : answer;
}
