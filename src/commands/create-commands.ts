import type { AccountQueryFailure, AccountQueryRequest } from '../domain/account/queries/queries';
import type { QueryingPage } from '../domain/account/queries/querying-page';
import type { CommandPort, ConfirmedPlan, Plan } from '../domain/actions/commands/command';
import type { EvacuationRun } from '../domain/actions/evacuation/evacuation';
import { changesPeers } from '../domain/actions/rules/actions';
import type { ServerId } from '../domain/base/ids';
import type { MoveRun } from '../domain/streaming/move/move';
import { err, ok, type Result } from '../lib/result';
import { AccountConnections } from './account-connections';
import { AuditCatchUp } from './audit-catch-up';
import { asConfirmed, withAuditOutage } from './audit-emergency';
import { actingFor, runAudited } from './audited';
import type { CommandDeps, OperationRunner } from './deps';
import type { EvacuationDriver } from './evacuation-driver';
import { runRescue } from './rescue';
import { planNow, runCommand, send, type Deliver } from './run';
import type { Mover } from './streaming/mover';
import { tenantPipelines } from './tenant-pipeline';

/** Account connections, in addition to the main connection. */
type AccountPort = {
  readonly connectAccount: AccountConnections['connect'];
  readonly disconnectAccount: AccountConnections['disconnect'];
  readonly isOwn: (server: ServerId, cid: number) => boolean;
  readonly accountQuery: (
    request: AccountQueryRequest,
    signal: AbortSignal,
    page: QueryingPage,
  ) => Promise<Result<unknown, AccountQueryFailure>>;
  readonly runOperation: OperationRunner;
} & Pick<AccountConnections, 'connections' | 'stop'>;

/** Notifies when a plan's request is sent. */
interface Sending {
  readonly onSent: (plan: ConfirmedPlan, listener: () => void) => void;
}

/** The sequence of actions that evacuates a server. */
interface Evacuations {
  readonly evacuate: EvacuationDriver['ask'];
  readonly evacuation: () => ReadonlyMap<string, EvacuationRun>;
}

/** The move from NATS Streaming. */
interface Moves {
  /** Loads its code. */
  readonly mover: () => Promise<Mover>;
  readonly moveRun: () => MoveRun | null;
}

const none: ReadonlyMap<string, EvacuationRun> = new Map();

/** The entry point for everything that changes a cluster. Only the full engine includes this code. */
export function createCommands(given: CommandDeps): CommandPort & Sending & AccountPort & Evacuations & Moves {
  const senders = new AccountConnections(given);
  const whole = { ...given, senders };
  const pipelineOf = tenantPipelines(whole);
  const catchUp = new AuditCatchUp(whole);
  const pipelineFor = ({ service }: QueryingPage) => actingFor(pipelineOf(service?.tenant), service?.person);
  const listeners = new WeakMap<ConfirmedPlan, () => void>();
  const state: { driver?: EvacuationDriver; mover?: Mover; stopped: boolean } = { stopped: false };
  const commands: ReturnType<typeof createCommands> = {
    connectAccount: (credentials, signal, accepts) => senders.connect(credentials, signal, accepts),
    disconnectAccount: (account) => senders.disconnect(account),
    connections: () => senders.connections(),
    isOwn: (server, cid) => senders.isOwn(server, cid),
    // Loaded on the first query, because most sessions only view the model.
    accountQuery: async (request, signal, page) =>
      (await import('./account/run-query')).runAccountQuery(pipelineFor(page), request, signal, page),
    runOperation: async (call) =>
      (await import('./audit/run-operation')).runOperation(pipelineFor(call.page), {
        ...call,
        refuse: (reason) => ({ code: 'refused', reason }) as const,
      }),
    stop: () => {
      state.stopped = true;
      state.driver?.stop();
      state.mover?.stop();
      catchUp.stop();
      senders.stop();
    },
    plan: async (command, tenant) => {
      const deps = pipelineOf(tenant);
      return withAuditOutage(deps, await planNow(deps, command));
    },
    onSent: (plan, listener) => void listeners.set(plan, listener),
    // Loaded on the first evacuation, because few sessions run one.
    evacuate: async (request, person) => {
      const loaded = await import('./evacuation-driver');
      if (state.stopped) return { kind: 'linkNotLive' };
      state.driver ??= new loaded.EvacuationDriver(whole);
      const refusal = await state.driver.ask(request, person);
      // This read rebuilds the model, so the page sees the result immediately.
      void whole.read({ kind: 'meta' });
      return refusal;
    },
    evacuation: () => state.driver?.rows ?? none,
    mover: async () => {
      const loaded = await import('./streaming/mover');
      state.mover ??= new loaded.Mover(whole, commands);
      if (state.stopped) state.mover.stop();
      return state.mover;
    },
    moveRun: () => state.mover?.state ?? null,
    run: async (confirmed, signal, person, tenant) => {
      // An accepted request cannot be undone, so aborting only works before sending.
      if (signal.aborted) return err('dataTooOld');
      const { command } = confirmed;
      const deps = asConfirmed(pipelineOf(tenant), confirmed);
      const plan = await planNow(deps, command);
      const isExclusive = changesPeers(command, plan.effect);
      return runAudited(actingFor(deps, person), plan, async (record) => {
        const sending = (sent: Plan) => {
          record(sent);
          listeners.get(confirmed)?.();
        };
        const deliver: Deliver = async (fresh) => {
          if (!isExclusive && changesPeers(command, fresh.effect)) return { kind: 'aborted', reason: 'planChanged' };
          sending(fresh);
          return send(deps, fresh);
        };
        const run = () =>
          command.kind === 'metaRescue'
            ? runRescue(deps, confirmed, sending)
            : runCommand(deps, confirmed, undefined, deliver);
        const outcome = await (isExclusive ? deps.exclusively(run) : run());
        return ok(outcome ?? { kind: 'aborted', reason: 'anotherRunning' });
      });
    },
  };
  return commands;
}
