import { isByPreflight } from '#domain/actions/rules/actions.ts';
import type { AccountQueryRequest } from '#contract/contract.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type {
  ActingTenant,
  Asker,
  Command,
  CommandPort,
  ConfirmedPlan,
  Outcome,
  Plan,
} from '#domain/actions/commands/command.ts';
import { shortestPeriods } from '#domain/replies/observation.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, ok } from '#lib/result.ts';
import { AccountConnections } from './account-connections.ts';
import { runAccountQuery } from './account/run-query.ts';
import { AuditCatchUp } from './audit-catch-up.ts';
import { asConfirmed, withAuditOutage } from './audit-emergency.ts';
import { runOperation, type OperationCall } from './audit/run-operation.ts';
import type { CommandDeps, FailureHost } from './deps.ts';
import { Evacuations } from './evacuations.ts';
import { FailureDesk } from './failures/failure-desk.ts';
import { actingFor } from './interlock/audited.ts';
import { asStepOf } from './interlock/interlock.ts';
import { once } from './interlock/once.ts';
import { nextMessageHead } from './messages/next-message.ts';
import { PeerChanges, type RunDeps } from './peer-change/peer-changes.ts';
import { planNow, planUnattended, rereadScopeOf } from './plan.ts';
import { runAction } from './run-action.ts';
import { Mover } from './streaming/mover.ts';
import { tenantPipelines } from './tenant-pipeline.ts';
import { finishStep, withStepChecks } from './unattended-step.ts';
import { verifyStream, type VerifyOrder } from './verification/verify-stream.ts';

export type Commands = ReturnType<typeof createCommands>;

/** The entry point for everything that changes a cluster. Only the full engine includes this code. */
export function createCommands(given: CommandDeps) {
  const senders = new AccountConnections(given);
  const peerChanges = new PeerChanges();
  const whole: RunDeps = { ...given, senders, peerChanges };
  const pipelineOf = tenantPipelines(whole);
  const catchUp = new AuditCatchUp(whole);
  const depsOf = ({ tenant, person, run }: Asker = {}) => asStepOf(actingFor(pipelineOf(tenant), person), run);
  const pipelineFor = ({ service }: QueryingPage) => depsOf(service ?? {});
  const listeners = new WeakMap<ConfirmedPlan, () => void>();
  const actions = {
    plan: async (command: Command, asker?: Asker) => {
      const deps = depsOf(asker);
      // Polls that the budget has slowed down do not keep a dialog's plan recent enough.
      const isSlow = (deps.model()?.periods.streams ?? 0) > shortestPeriods.streams;
      const plan = withAuditOutage(deps, await (isSlow ? planUnattended : planNow)(deps, command));
      return asker?.run ? withStepChecks(whole, plan) : plan;
    },
    run: async (
      confirmed: ConfirmedPlan,
      signal: AbortSignal,
      asker?: Asker,
      service?: QueryingPage['service'],
    ): ReturnType<CommandPort['run']> => {
      // An accepted request cannot be undone, so aborting only works before sending.
      if (signal.aborted) return err('dataTooOld');
      const deps = asConfirmed(depsOf(asker), confirmed);
      const plan = await planNow(deps, confirmed.command, undefined, confirmed.seen);
      return ok(await runAction(deps, plan, { confirmed, onSent: listeners.get(confirmed), service }));
    },
  } satisfies CommandPort;
  const evacuation = new Evacuations(whole);
  const mover = new Mover(whole);
  return {
    ...actions,
    /** The accounts' own connections. */
    accounts: senders,
    /** For the service's own long-running work. */
    pipeline: whole,
    evacuation,
    mover,
    /** Call once for a session. */
    openFailureDesk: (host: FailureHost) => new FailureDesk({ deps: whole, actions, pipelineFor }, host),
    once,
    nextMessageHead: nextMessageHead.bind(null, whole),
    /** Shows the effect of an action that has not read its account, without waiting for the next poll. */
    refresh: async (command: Command) => {
      if (isByPreflight(command)) await whole.read(rereadScopeOf(command));
    },
    finishStep: (plan: Plan, outcome: Outcome, isCalledOff: () => boolean, asker: Asker) =>
      finishStep(depsOf(asker), plan, outcome, isCalledOff),
    verifyStream: (order: VerifyOrder, tenant?: ActingTenant) => verifyStream(pipelineOf(tenant), order),
    /** Call before running the plan, to learn when its request is sent. */
    onSent: (plan: ConfirmedPlan, listener: () => void) => void listeners.set(plan, listener),
    accountQuery: (request: AccountQueryRequest, signal: AbortSignal, page: QueryingPage) =>
      runAccountQuery(pipelineFor(page), request, signal, page),
    /** Runs one of a page's operations with its entry in the audit log. */
    runOperation: (call: Omit<OperationCall<unknown, OpError>, 'refuse'>) =>
      runOperation(pipelineFor(call.page), { ...call, refuse: (reason): OpError => ({ code: 'refused', reason }) }),
    stop: () => {
      for (const part of [mover, catchUp, senders]) part.stop();
    },
  };
}
