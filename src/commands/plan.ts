import { accountOf } from '#domain/actions/commands/account-of.ts';
import { defaultMaxAge } from '#domain/actions/commands/action.ts';
import type { Command, Plan } from '#domain/actions/commands/command.ts';
import { noPreflightResult, type PreflightResult } from '#domain/actions/commands/preflight.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';
import { planCommand, preflightOf } from '#domain/actions/rules/actions.ts';
import { streamName } from '#domain/base/ids.ts';
import type { StreamIdentity } from '#domain/cluster/model/identity.ts';
import { isToken } from '#transport/subject.ts';
import type { PipelineDeps, RereadScope } from './deps.ts';
import { readPlanFacts } from './plan-facts.ts';
import { runPreflight } from './preflight.ts';

/** Plans a command from the current state. */
export async function planNow(
  deps: PipelineDeps,
  command: Command,
  maxAge = defaultMaxAge,
  seen?: StreamIdentity,
): Promise<Plan> {
  const { isReadOnly, level, apiPrefix } = deps;
  const preflight = await runCommandPreflight(deps, command);
  const facts = await readPlanFacts(deps, command, preflight);
  const now = deps.clock.now();
  const model = deps.model();
  if (!model) return unknown(command, now);
  const context = { readOnly: isReadOnly(), level, now, maxAge, apiPrefix, preflight, seen, ...facts };
  return withConnection(deps, planCommand(model, command, context));
}

/** Plans a command that no dialog keeps up to date: if the data is too old, it is read first. */
export async function planUnattended(deps: PipelineDeps, command: Command): Promise<Plan> {
  const plan = await planNow(deps, command);
  if (plan.permit.kind !== 'refused' || plan.permit.reason !== 'dataTooOld') return plan;
  await deps.read(rereadScopeOf(command));
  return planNow(deps, command);
}

/** Adds the connection that the request goes over, and refuses the plan if that connection cannot send it. */
function withConnection({ senders }: PipelineDeps, plan: Plan): Plan {
  const { request } = plan;
  const over = request && senders.over(accountOf(plan.command), request);
  const sent = over === null ? plan : { ...plan, request: request && { ...request, over } };
  if (sent.permit.kind === 'refused') return sent;
  const reason = sent.request?.subject.every(isToken) === true ? senders.refusal(sent.request) : 'unsendable';
  return reason === null ? sent : { ...sent, permit: { kind: 'refused', reason } };
}

export async function runCommandPreflight(deps: PipelineDeps, command: Command): Promise<PreflightResult> {
  const model = deps.model();
  return model ? runPreflight(deps, preflightOf(model, command)) : noPreflightResult;
}

/** The stream that a command changes, or the meta group if it changes none. */
export function rereadScopeOf(command: Command): RereadScope {
  const { account, names } = subjectOf(command);
  if (account === null) return { kind: 'meta' };
  const consumer = 'consumer' in command && { consumer: command.consumer };
  return { kind: 'account', account, stream: streamName(names[0] ?? ''), ...consumer };
}

function unknown(command: Command, madeAt: Plan['madeAt']): Plan {
  return {
    command,
    permit: { kind: 'refused', reason: 'linkNotLive' },
    basis: { leader: null, members: [] },
    effect: { kind: 'leaderChanges', candidates: [] },
    request: null,
    cli: '',
    madeAt,
  };
}
