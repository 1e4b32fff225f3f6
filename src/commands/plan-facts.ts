import type { PermitContext } from '../domain/actions/commands/action';
import type { Command } from '../domain/actions/commands/command';
import type { PreflightResult } from '../domain/actions/commands/preflight';
import { streamExposedBy } from '../domain/actions/rules/lost-acks';
import { streamPlace } from '../domain/base/ids';
import { accountLimits } from './account/account';
import type { PipelineDeps } from './deps';
import { listConsumerStates, readStored } from './stored-messages';

type PlanFacts = Pick<PermitContext, 'stored' | 'listedConsumers' | 'accountLimits'>;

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
  return {
    stored,
    ...(consumers?.ok === true && { listedConsumers: consumers.value }),
    ...(limits?.ok === true && { accountLimits: limits.value }),
  };
}
