import type { Commands } from '#commands/create-commands.ts';
import type { CommandDeps } from '#commands/deps.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { Asker, ConfirmedPlan, Outcome } from '#domain/actions/commands/command.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { notAvailable, type OpCall, type OpHandlers } from '#engine/serving/op-server.ts';
import { clusterKey } from '#engine/session/cluster-row.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { actorOf } from '#engine/modules/audit/audit.ts';
import { AuditModule } from '#engine/modules/audit/module.ts';
import { holdersSince, isLossRequested } from '#engine/modules/diagnosis/explaining-requests.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { LeadershipsModule } from '#engine/modules/leaderships/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { StreamingModule } from '#engine/modules/streaming/module.ts';
import type { AccountMemory } from './account-memory.ts';
import { exclusiveRunner } from './exclusive.ts';

/** All that changes a cluster or reads an account's contents. Its code is loaded on first use, and never if read-only. */
export class ActionsModule implements EngineModule {
  /** `null` until first use. */
  loaded: Commands | null = null;
  readonly #exclusively: CommandDeps['exclusively'];
  /** Only in the service, and not for a user that cannot add connections. */
  readonly #remembered: AccountMemory | undefined;
  readonly #stopped = new AbortController();

  constructor(private readonly context: ModuleContext) {
    this.#exclusively = exclusiveRunner(
      context.engine.locks,
      () => `conclave-change-${clusterKey(context.clusterName)}`,
    );
    const connections = async () => (await this.commands())?.accounts ?? null;
    if (!context.tenancy) this.#remembered = context.engine.rememberAccounts?.({ ...context, connections });
    // The commands publish what earlier sessions owe the audit stream.
    if (context.request.audit) this.commands().catch(context.onError);
  }

  readonly operations: Partial<OpHandlers> = {
    planCommand: (command, { page }) =>
      this.use(async (commands) => ok(await commands.plan(command, page.service ?? {}))),
    runCommand: (plan, call) =>
      this.use((commands) =>
        commands.once(call.page, plan, async () => {
          const ran = await this.run(plan, call, call.page.service ?? {}, call.page.service);
          await commands.refresh(plan.command);
          return ran;
        }),
      ),
    accountQuery: (request, { signal, page }) =>
      this.use(async ({ accountQuery }) => ok(await accountQuery(request, signal, page))),
    connectAccount: (signIn, { signal }) =>
      this.use(async ({ accounts }) => {
        const connected = await accounts.connect(signIn, signal);
        if (connected.ok) await this.#remembered?.signedIn(connected.value.account, signIn);
        return connected;
      }),
    disconnectAccount: async (account) => {
      await Promise.all([this.#remembered?.forget(account), this.loaded?.accounts.disconnect(account)]);
      return ok(null);
    },
    accountAccess: () => {
      const { tenancy, collector, request } = this.context;
      const connections = tenancy ? [tenancy.connection()] : (this.loaded?.accounts.connections() ?? []);
      const accounts = collector.reaches(connections).map((reach) => ({
        ...reach,
        own: connections.find(({ account }) => account === reach.id) ?? null,
      }));
      return ok({ pattern: request.accountPrefix, accounts, remembered: this.#remembered?.accounts ?? [] });
    },
  };

  update(): void {
    void this.#remembered?.restore();
  }

  /** Runs a plan, audited before and after. */
  run(
    plan: ConfirmedPlan,
    { signal, sent }: OpCall,
    asker: Asker,
    service?: QueryingPage['service'],
  ): Promise<Result<Outcome, OpError>> {
    const { modules, clock, onChange } = this.context;
    return this.use(async (commands) => {
      commands.onSent(plan, sent);
      const ran = await commands.run(plan, signal, asker, service);
      if (!ran.ok) return err({ code: 'refused', reason: ran.error });
      modules.get(ActivityModule).activity.action(plan, ran.value, clock.now(), asker.person);
      // A run shows its steps itself, many at a time.
      if (!asker.run) onChange();
      return ran;
    });
  }

  async use<Value>(act: (commands: Commands) => Promise<Result<Value, OpError>>): Promise<Result<Value, OpError>> {
    const commands = await this.commands();
    return commands ? act(commands) : notAvailable;
  }

  /** `null`: this engine or this user is read-only. */
  async commands(): Promise<Commands | null> {
    const { identity, request } = this.context;
    return identity().role === 'observer' || request.readOnly === true ? null : this.load();
  }

  /** Also for a read-only user, who can close an incident and has that recorded. */
  async load(): Promise<Commands | null> {
    const create = await this.context.engine.commands?.();
    return !create || this.#stopped.signal.aborted ? null : (this.loaded ??= create(this.commandDeps()));
  }

  commandDeps(): CommandDeps {
    const { engine, clock, transport, tenancy, request, collector, host, identity, modules } = this.context;
    const { log } = modules.get(AuditModule);
    return {
      transport,
      clock,
      signal: this.#stopped.signal,
      tenant: tenancy?.account.id,
      level: levelOf(identity()),
      exclusively: this.#exclusively,
      streaming: (name) => modules.get(StreamingModule).source(name),
      permissions: () => identity().permissions,
      account: () => identity().account,
      dial: ({ urls, credentials, inboxPrefix }, signal) =>
        engine.connectTransport(
          { urls: urls.length === 0 ? request.urls : urls, credentials, inboxPrefix, isBulk: true },
          clock,
          signal,
        ),
      sha256: engine.sha256,
      contents: engine.contentBudget && {
        budget: engine.contentBudget,
        // No poll would notice that its server is frozen.
        dial: () =>
          engine.connectTransport(
            { ...request, isBulk: true, pingIntervalMs: 2000 },
            clock,
            new AbortController().signal,
          ),
      },
      attach: (account, own) => collector.attachAccount(account, own),
      audit: {
        // An observer may publish nothing.
        target: identity().role === 'observer' ? null : (request.audit ?? null),
        cluster: () => this.context.clusterName,
        actor: () => actorOf(identity()),
        entries: () => log.certain,
        keep: (entry, isOfStep) => log.keep(entry, isOfStep),
      },
      listRun: (head, driver, id) => void modules.get(RunsModule).add(head, driver, id),
      saveRuns: () => modules.get(RunsModule).save(),
      model: () => host.model,
      losses: {
        report: (loss) => modules.get(DiagnosisModule).reportLoss(loss),
        isRequested: (...asked) => isLossRequested(modules.get(ActivityModule).activity.rows, ...asked),
      },
      holdersSince: (...asked) => holdersSince(modules.get(ActivityModule).activity.rows, ...asked),
      failures: () => modules.get(ActivityModule).failures,
      runOn: (...asked) => modules.get(RunsModule).holderOf(...asked),
      leaderHistory: (domain) => modules.get(LeadershipsModule).rows.get(domain),
      isReadOnly: () => identity().role === 'observer',
      apiPrefix: (account, domain) => collector.apiRoute(account, domain)?.prefix ?? null,
      read: async (reading) => {
        const answered =
          reading.kind === 'meta' ? (await collector.freshSummary()).answered : await collector.freshAccount(reading);
        // Those who have shared a read also share its model.
        if (host.isBehind) host.flush();
        return answered;
      },
    };
  }

  stop(): void {
    this.#stopped.abort();
    this.#remembered?.stop();
    this.loaded?.stop();
  }
}
