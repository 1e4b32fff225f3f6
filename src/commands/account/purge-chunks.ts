import type { LeftoverChunks } from '../../domain/account/queries/buckets';
import type { Command } from '../../domain/actions/commands/command';
import { isTransientRefusal, type RefusalReason } from '../../domain/actions/commands/refusal';
import type { DurationMs } from '../../domain/base/time';
import { ok } from '../../lib/result';
import type { Transport } from '../../transport/transport';
import { runAudited } from '../audited';
import type { PipelineDeps } from '../deps';
import { pause, planNow, runCommand } from '../run';

type ChunkPurgeCommand = Extract<Command, { kind: 'streamPurge' }>;

/** A server that was killed is replaced within seconds, or started again (ms). */
const retryFor: DurationMs = 10 * 60_000;
const retryInterval: DurationMs = 1000;

/**
 * Takes away the pieces of an upload that broke off, as soon as its store answers again: servers keep for good what no entry
 * names. `isNamed`: its entry was stored all the same; `null`: not known yet.
 */
export async function cleanUpChunks(
  deps: PipelineDeps,
  transport: Transport,
  purge: ChunkPurgeCommand,
  isNamed: () => Promise<boolean | null>,
): Promise<LeftoverChunks | 'stored'> {
  for (let waited = 0; waited < retryFor && !isClosed(transport); waited += retryInterval) {
    const named = await isNamed();
    if (named === true) return 'stored';
    const left = named === null ? null : await purgeChunks(deps, purge);
    if (left !== null) return left;
    await pause(deps, retryInterval);
  }
  return 'unknown';
}

/** Through the pipe of all commands. `null`: it was not done, or not seen, and may be later. */
export async function purgeChunks(deps: PipelineDeps, purge: ChunkPurgeCommand): Promise<LeftoverChunks | null> {
  const plan = await planNow(deps, purge);
  const { permit } = plan;
  if (permit.kind === 'refused') return refusedFor(permit.reason);
  const ran = await runAudited(deps, plan, async () => ok(await runCommand(deps, plan)));
  if (!ran.ok) return refusedFor(ran.error);
  const outcome = ran.value;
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

/** Not narrowed by an earlier look: time has passed. */
function isClosed({ state }: Transport): boolean {
  return state === 'closed';
}
