import type { AccountQueryFailure } from '#domain/account/queries.ts';
import type { ServerName, StreamAddress } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { Hindrance } from '#domain/runs/verification.ts';
import { err, type Result } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { replicatedStreamReply, type ReplicatedStream } from '#wire/ops/verification.ts';
import { isRefusal, requestStreamInfo } from '#commands/account/api-request.ts';
import type { PipelineDeps } from '#commands/deps.ts';

export type Tried<Value> = Promise<Result<Value, Hindrance>>;

export interface ReadContext {
  readonly deps: PipelineDeps;
  readonly place: StreamAddress;
  readonly signal: AbortSignal;
}

export interface DigestedMessage {
  readonly seq: number;
  readonly time: ServerMs;
  readonly bytes: number;
  readonly digest: number;
}

/** Both ends are included. */
export interface ComparedRange {
  readonly from: number;
  readonly to: number;
}

/** Hands one replica's messages to `take`, in order, until the range or the replica ends or `take` returns `false`. */
export type ReplicaReader<Server = ServerName> = (
  server: Server,
  range: ComparedRange,
  take: (batch: readonly DigestedMessage[]) => Promise<boolean>,
) => Tried<null>;

/** Requests that fail in a row before a read is given up. Together they outlast an election. */
export const maxFailures = 6;

export function pauseAfterFailure({ deps, signal }: ReadContext): Promise<void> {
  return sleep(deps.clock, 1500, signal);
}

/** The stream as its leader reports it. Waits for an election. */
export async function askLeader(context: ReadContext): Tried<ReplicatedStream> {
  for (let failures = 0; failures < maxFailures && !context.signal.aborted; failures += 1) {
    const info = await requestStreamInfo(context.deps, context.place, replicatedStreamReply);
    if (info.ok && (info.value.group.leader !== null || info.value.replicas === 1)) return info;
    if (!info.ok && !mayPass(hindranceOf(info.error))) return err(hindranceOf(info.error));
    await pauseAfterFailure(context);
  }
  return err({ kind: 'noResponse' });
}

export function mayPass({ kind }: Hindrance): boolean {
  return kind === 'noResponse';
}

export function hindranceOf(failure: AccountQueryFailure): Hindrance {
  const { kind } = failure;
  if (kind === 'refused' && !isRefusal(failure, 'unavailable')) return { kind, description: failure.description };
  if (kind === 'unreadable' || kind === 'unsendable' || kind === 'tooLarge') return { kind: 'unreadable' };
  return { kind: kind === 'noAccess' || kind === 'denied' ? kind : 'noResponse' };
}
