import type { AccountQueryFailure } from '../../domain/account/queries';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { streamDetailReply } from '../../wire/ops/stream-detail';
import { requestStreamInfo } from '../account/api-request';
import type { PipelineDeps } from '../deps';

/** A mirror listens on no subject, so a write could only change its origin. `null`: the bucket is no mirror. */
export async function mirrorRefusal(deps: PipelineDeps, stream: StreamKey): Promise<AccountQueryFailure | null> {
  const info = await requestStreamInfo(deps, streamPlace(stream), streamDetailReply);
  if (!info.ok) return info.error;
  return info.value.config.mirror === null ? null : { kind: 'notSent', reason: 'mirror' };
}
