import type { AccountQueryRequest } from '#contract/contract.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { ActingTenant, CommandPort, ConfirmedPlan, Outcome, Plan } from '#domain/actions/commands/command.ts';
import { changesPeers } from '#domain/actions/rules/actions.ts';
import { removesUnconfirmed } from '#domain/base/removal.ts';
import { shortestPeriods } from '#domain/replies/observation.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { err, ok } from '#lib/result.ts';
import { AccountConnections } from './account-connections.ts';
import { runAccountQuery } from './account/run-query.ts';
import { AuditCatchUp } from './audit-catch-up.ts';
import { asConfirmed, withAuditOutage } from './audit-emergency.ts';
import { runOperation, type OperationCall } from './audit/run-operation.ts';
import { actingFor, runAudited } from './audited.ts';
import type { CommandDeps, FailureHost } from './deps.ts';
import { EvacuationDriver } from './evacuation-driver.ts';
import { FailureDesk } from './failures/failure-desk.ts';
import { PeerChanges } from './peer-change/peer-changes.ts';
import { runRescue } from './rescue.ts';
import { planNow, planUnattended, runCommand, send } from './run.ts';
import { Mover } from './streaming/mover.ts';
import { tenantPipelines } from './tenant-pipeline.ts';
import { finishStep, withStepChecks } from './unattended-step.ts';
import { verifyStream, type VerifyOrder } from './verification/verify-stream.ts';

export type Commands = ReturnType<typeof createCommands>;

/** The entry point for everything that changes a cluster. Only the full engine includes this code. */
export function createCommands(given: CommandDeps) {
  const senders = new AccountConnections(given);
  const peerChanges = new PeerChanges();
  const whole = { ...given, senders, peerChanges };
  const pipelineOf = tenantPipelines(whole);
  const catchUp = new AuditCatchUp(whole);
  const pipelineFor = ({ service }: QueryingPage) => actingFor(pipelineOf(service?.tenant), service?.person);
  const listeners = new WeakMap<ConfirmedPlan, () => void>();
  const actions: CommandPort = {
    plan: async (command, tenant) => {
      const deps = pipelineOf(tenant);
      // Polls that the budget has slowed down do not keep a dialog's plan recent enough.
      const isSlow = (deps.model()?.periods.streams ?? 0) > shortestPeriods.streams;
      return withAuditOutage(deps, await (isSlow ? planUnattended : planNow)(deps, command));
    },
    run: async (confirmed, signal, person, tenant) => {
      // An accepted request cannot be undone, so aborting only works before sending.
      if (signal.aborted) return err('dataTooOld');
      const { command } = confirmed;
      const deps = asConfirmed(pipelineOf(tenant), confirmed);
      const plan = await planNow(deps, command);
      const isExclusive = changesPeers(command, plan.effect);
      const ended = await runAudited(actingFor(deps, person), plan, async (record) => {
        const sending = (sent: Plan) => {
          record(sent);
          listeners.get(confirmed)?.();
        };
        const admit = (fresh: Plan): Outcome | null => {
          if (!isExclusive && changesPeers(command, fresh.effect)) return { kind: 'aborted', reason: 'planChanged' };
          // Only someone with the right to purge can have confirmed a plan that removes messages.
          if (removesUnconfirmed(confirmed, fresh)) return { kind: 'aborted', reason: 'removesMessages' };
          sending(fresh);
          return null;
        };
        const run = () => {
          if (command.kind === 'metaRescue') return runRescue(deps, confirmed, sending);
          if (isExclusive) return peerChanges.run(deps, { plan: { ...plan, basis: confirmed.basis }, admit });
          return runCommand(deps, confirmed, undefined, async (fresh) => admit(fresh) ?? send(deps, fresh));
        };
        const outcome = await (isExclusive ? deps.exclusively(run) : run());
        return outcome ?? { kind: 'aborted', reason: 'anotherRunning' };
      });
      return ok(ended);
    },
  };
  const evacuation = new EvacuationDriver(whole);
  const mover = new Mover(whole, actions);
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
    checkStep: (plan: Plan) => withStepChecks(whole, plan),
    finishStep: (
      plan: Plan,
      outcome: Outcome,
      isCalledOff: () => boolean,
      by: { person?: string; tenant?: ActingTenant },
    ) => finishStep(actingFor(pipelineOf(by.tenant), by.person), plan, outcome, isCalledOff),
    verifyStream: (order: VerifyOrder, tenant?: ActingTenant) => verifyStream(pipelineOf(tenant), order),
    /** Call before running the plan, to learn when its request is sent. */
    onSent: (plan: ConfirmedPlan, listener: () => void) => void listeners.set(plan, listener),
    accountQuery: (request: AccountQueryRequest, signal: AbortSignal, page: QueryingPage) =>
      runAccountQuery(pipelineFor(page), request, signal, page),
    /** Runs one of a page's operations with its entry in the audit log. */
    runOperation: (call: Omit<OperationCall<unknown, OpError>, 'refuse'>) =>
      runOperation(pipelineFor(call.page), { ...call, refuse: (reason): OpError => ({ code: 'refused', reason }) }),
    stop: () => {
      for (const part of [evacuation, mover, peerChanges, catchUp, senders]) part.stop();
    },
  };
}
