import type { AccountQueryFailure } from '#domain/account/queries.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { streamDetailReply } from '#wire/ops/stream-detail.ts';
import { requestStreamInfo } from '#commands/account/api-request.ts';
import type { PipelineDeps } from '#commands/deps.ts';

/** A mirror listens on no subject, so a write could only change its origin. `null`: the bucket is no mirror. */
export async function mirrorRefusal(deps: PipelineDeps, stream: StreamKey): Promise<AccountQueryFailure | null> {
  const info = await requestStreamInfo(deps, streamPlace(stream), streamDetailReply);
  if (!info.ok) return info.error;
  return info.value.config.mirror === null ? null : { kind: 'notSent', reason: 'mirror' };
}
