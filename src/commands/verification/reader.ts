import type { AccountQueryError } from '#domain/account/queries.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import type { VerificationError } from '#domain/runs/verification.ts';
import { isPassing } from '#collect/jetstream/errors.ts';
import { err, type Result } from '#lib/result.ts';
import { sleep, waitUntil } from '#lib/waiting.ts';
import { replicatedStreamReply, type ReplicatedStream } from '#wire/ops/verification.ts';
import type { ReadContext } from '#commands/messages/consumer-reader.ts';
import { streamClient } from '#commands/stream-client.ts';

export type Tried<Value> = Promise<Result<Value, VerificationError>>;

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
export async function askLeader({ deps, place, signal }: ReadContext): Tried<ReplicatedStream> {
  const look = async (): Tried<ReplicatedStream> => {
    const info = await streamClient(deps, place).info(replicatedStreamReply);
    if (!info.ok) return err(hindranceOf(info.error));
    return info.value.group.leader !== null || info.value.replicas === 1 ? info : err({ kind: 'noResponse' });
  };
  const wait = { clock: deps.clock, signal, timeout: 20_000, pause: 1500 };
  return waitUntil(wait, look, (seen) => seen.ok || !mayPass(seen.error));
}

export function mayPass({ kind }: VerificationError): boolean {
  return kind === 'noResponse';
}

export function hindranceOf(failure: AccountQueryError): VerificationError {
  const { kind } = failure;
  if (kind === 'refused' && !isPassing(failure)) return { kind, description: failure.description };
  if (kind === 'unreadable' || kind === 'unsendable' || kind === 'tooLarge') return { kind: 'unreadable' };
  return { kind: kind === 'noAccess' || kind === 'denied' ? kind : 'noResponse' };
}
