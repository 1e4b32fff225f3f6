import type { PermitContext } from '#domain/actions/commands/action.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import type { PreflightResult } from '#domain/actions/commands/preflight.ts';
import { streamOf } from '#domain/actions/commands/subject.ts';
import { snapshotTime } from '#domain/actions/preconditions/copy-risk.ts';
import { acksRefusal, mayLoseAcks, streamExposedBy } from '#domain/actions/rules/lost-acks.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { phaseOfRun } from '#domain/runs/run.ts';
import type { Queried } from '#collect/jetstream/client.ts';
import { err, ok } from '#lib/result.ts';
import { accountLimits } from './account/account.ts';
import type { PipelineDeps } from './deps.ts';
import { listConsumerStates, readStored } from './stored-messages.ts';

type PlanFacts = Pick<PermitContext, 'stored' | 'listedConsumers' | 'accountLimits' | 'run' | 'newHolders'>;

/** Reads what only a plan needs. The pre-flight, in contrast, is also repeated while the outcome is verified. */
export async function readPlanFacts(
  deps: PipelineDeps,
  command: Command,
  preflight: PreflightResult,
): Promise<PlanFacts> {
  const model = deps.model();
  const exposed = model && streamExposedBy(model, command, preflight);
  // Without a pre-flight the plan is refused, and further requests would only run into their deadlines.
  const isReachable = preflight.kind !== 'nothing';
  const [stored, consumers, limits] = await Promise.all([
    readStored(deps, command, preflight),
    isReachable && exposed !== null ? listConsumerStates(deps, streamPlace(exposed)) : null,
    isReachable && command.kind === 'streamScale' ? accountLimits(deps, streamPlace(command.stream)) : null,
  ]);
  const stream = streamOf(command);
  const holder = stream === null ? undefined : deps.runOn?.(stream);
  return {
    stored,
    run: holder && phaseOfRun(holder),
    newHolders: stream === null ? [] : deps.holdersSince?.(stream, deps.clock.now() - snapshotTime),
    ...(consumers !== null && { listedConsumers: consumers.ok ? consumers.value : null }),
    ...(limits?.ok === true && { accountLimits: limits.value }),
  };
}

/** The guard of `lost-acks.ts`, for a write that removes a subject's messages without a plan. */
export async function checkAcks(deps: PipelineDeps, stream: StreamKey): Queried<null> {
  const model = deps.model();
  if (model === null) return err({ kind: 'notLive' });
  if (!mayLoseAcks(model, stream)) return ok(null);
  const listed = await listConsumerStates(deps, streamPlace(stream));
  const reason = acksRefusal(model, stream, listed.ok ? listed.value : null, null);
  return reason === null ? ok(null) : err({ kind: 'notSent', reason });
}
