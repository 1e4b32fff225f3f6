import type { LeftoverChunks } from '#domain/buckets/buckets.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { isTransientRefusal, type RefusalReason } from '#domain/actions/commands/refusal.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { Transport } from '#transport/transport.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { runAudited } from '#commands/interlock/audited.ts';
import { planUnattended } from '#commands/plan.ts';
import { runCommand } from '#commands/run.ts';

type ChunkPurgeCommand = Extract<Command, { kind: 'streamPurge' }>;

/** How long to keep trying (ms). A killed server is replaced within seconds, or restarted. */
const retryFor: DurationMs = 10 * 60_000;
const retryInterval: DurationMs = 1000;

/**
 * Removes the chunks of an interrupted upload once its store responds again, because servers keep unreferenced chunks
 * forever. `isNamed`: whether the entry was stored after all, or `null` if that is not known yet.
 */
export async function cleanUpChunks(
  deps: PipelineDeps,
  transport: Transport,
  purge: ChunkPurgeCommand,
  isNamed: () => Promise<boolean | null>,
): Promise<LeftoverChunks | 'stored'> {
  const look = async () => {
    if (transport.state === 'closed') return 'unknown';
    const named = await isNamed();
    return named === null ? null : named ? 'stored' : purgeChunks(deps, purge);
  };
  const wait = { clock: deps.clock, signal: deps.signal, timeout: retryFor, pause: retryInterval };
  return (await waitUntil(wait, look, (left) => left !== null)) ?? 'unknown';
}

/** Purges through the action pipeline. `null`: not done or not verified, and worth retrying. */
export async function purgeChunks(deps: PipelineDeps, purge: ChunkPurgeCommand): Promise<LeftoverChunks | null> {
  const plan = await planUnattended(deps, purge);
  const { permit } = plan;
  if (permit.kind === 'refused') return refusedFor(permit.reason);
  const outcome = await runAudited(deps, plan, (audited) => runCommand(audited, plan));
  switch (outcome.kind) {
    case 'verified':
      return 'removed';
    case 'notVerified':
      return null;
    case 'failed':
      return 'there';
    case 'aborted':
      return outcome.reason === 'planChanged' ? null : refusedFor(outcome.reason);
  }
}

function refusedFor(reason: RefusalReason): LeftoverChunks | null {
  if (reason === 'unchanged') return 'nothing';
  return isTransientRefusal(reason) || reason === 'accountNotLive' || reason === 'notReported' ? null : 'there';
}
