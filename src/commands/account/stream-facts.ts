import type { StreamFacts } from '../../domain/account/queries/messages';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import type { StreamAddress } from '../../domain/base/ids';
import { ok, type Result } from '../../lib/result';
import { streamFactsReply } from '../../wire/ops/stream-content';
import type { PipelineDeps } from '../deps';
import { requestApi } from './api-request';

/** Requests a stream's state from its leader. */
export async function streamFacts(
  deps: PipelineDeps,
  place: StreamAddress,
): Promise<Result<StreamFacts, AccountQueryFailure>> {
  const answer = await requestApi(deps, place, ['STREAM', 'INFO', place.name], '', streamFactsReply);
  return answer.ok ? ok({ ...answer.value, asOf: deps.clock.now() }) : answer;
}
