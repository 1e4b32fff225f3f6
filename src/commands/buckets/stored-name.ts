import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { ok } from '#lib/result.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { getMessage } from '#commands/messages/message.ts';

/** The bucket that the subject of a bucket's oldest message names. `undefined`: it has none that can be read. */
export async function storedName(deps: PipelineDeps, stream: StreamKey): Queried<string | undefined> {
  const oldest = await getMessage(deps, streamPlace(stream), { seq: 1, next_by_subj: '>' });
  if (oldest.ok) return ok(/^\$KV\.([-\w]+)\./.exec(oldest.value?.subject ?? '')?.[1]);
  return ['denied', 'tooLargeForLeaf'].includes(oldest.error.kind) ? ok(undefined) : oldest;
}
