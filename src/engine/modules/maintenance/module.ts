import type { GrantChange } from '#contract/features/runs.ts';
import { pageHolder, type StopGrant } from '#domain/actions/maintenance/stop-grant.ts';
import { inFlightFor } from '#domain/actions/maintenance/write-marks.ts';
import { serverName } from '#domain/base/ids.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { phaseOfRun, type Run, type RunTask } from '#domain/runs/run.ts';
import { ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import { atMostOne } from '#engine/session/engine-view.ts';
import { editorOf, type EngineModule, type ModuleContext, type TopicReaders } from '#engine/session/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { GrantBook } from './grant-book.ts';
import { Reconnection } from './reconnection.ts';
import { StopDecisions } from './stop-decisions.ts';

/** Decides whether a server is safe to stop, and grants one stop at a time. A page also notes its steps here, so that anybody can continue or cancel them. */
export class MaintenanceModule implements EngineModule {
  readonly #grants: GrantBook;
  readonly #decisions: StopDecisions;
  readonly #reconnection = new Reconnection();
  #isAsked = false;

  constructor(private readonly context: ModuleContext) {
    this.#grants = new GrantBook(context);
    this.#decisions = new StopDecisions(context, this.#grants);
  }

  readonly topics: TopicReaders = {
    stopGrant: () => this.#grants.rows,
    stopDecision: (model, { server }) => {
      const asked = server && model.servers.get(server);
      return atMostOne(asked ? this.#decisions.of(model, asked) : null);
    },
  };

  readonly operations: Partial<OpHandlers> = {
    takeStopGrant: async (request, { page }) => {
      const editor = editorOf(this.context, page);
      const process = this.context.model().servers.get(request.server)?.id;
      if (editor === null || process == null) return notAvailable;
      // A script's gate has just done so. Without it, a page could call the stop safe until the next poll.
      if (request.holder === pageHolder) await this.#readTwice();
      return ok(await this.#grants.take({ ...request, process, person: editor.name, since: this.context.clock.now() }));
    },
    returnStopGrant: async ({ isCancelled, ...own }, { page }) => {
      if (editorOf(this.context, page) === null) return notAvailable;
      return ok(await (isCancelled ? this.#cancelStop(own) : this.#grants.giveBack(own)));
    },
    noteMaintenance: ({ id, server, search, progress }, { page }) => {
      const { modules, clock, onChange } = this.context;
      const runs = modules.get(RunsModule);
      const task = { kind: 'maintenance', server, search } as const;
      const known = runs.find(task);
      const state = progress.done < progress.of ? 'waiting' : 'done';
      const last = runs.rows.get(id ?? '');
      // The address of a maintenance that is over starts none.
      if ((last && phaseOfRun(last) === 'over') || (!known && state === 'done')) return ok(id);
      const { person = page.service?.person ?? null, startedAt = clock.now() } = known ?? {};
      const head = { task, account: null, person, byTenant: false, startedAt };
      const noted = runs.add(head, { status: () => ({ state, progress }), cancel: () => this.cancel(task) }, known?.id);
      onChange();
      return ok(noted);
    },
  };

  get grant(): StopGrant | undefined {
    return this.#grants.rows?.values().next().value;
  }

  get isGrantUnreadable(): boolean {
    return this.#grants.grant === 'unreadable';
  }

  update(model: ClusterModel): void {
    this.#grants.update(model);
    this.#decisions.update(model);
    const { modules, transport } = this.context;
    // A new connection would interrupt the requests of a run.
    const isWanted = this.#isAsked && ![...modules.get(RunsModule).rows.values()].some(sendsRequests);
    if (this.#reconnection.isDue(model, isWanted)) transport.redial();
  }

  poll(watches: readonly WatchedTopic[]): void {
    this.#isAsked = watches.some(({ topic }) => topic === 'stopDecision');
  }

  /** Polls the servers, their streams and their routes now, for a decision that must not rest on the last poll. */
  async readAgain(): Promise<void> {
    const { collector, onChange } = this.context;
    await Promise.all([collector.refresh(), collector.areLinksDenied || collector.pollLinks()]);
    onChange();
  }

  /** Only a second reading shows a route that has stalled, or a replica that does not keep up. */
  async #readTwice(): Promise<void> {
    await this.readAgain();
    await sleep(this.context.clock, inFlightFor);
    await this.readAgain();
  }

  stop(): void {
    this.#grants.stop();
  }

  async cancel({ search }: Extract<RunTask, { kind: 'maintenance' }>): Promise<void> {
    const server = serverName(search['prepared'] ?? '');
    if (server !== '') await this.#cancelStop({ server, holder: pageHolder });
  }

  /** Ends the server's grant, its mute and the move of its leaders, unless they are another holder's. */
  async #cancelStop(own: Pick<StopGrant, 'server' | 'holder'>): Promise<GrantChange> {
    const { server } = own;
    const change = await this.#grants.giveBack(own);
    if (change === 'taken' && this.grant?.server === server) return change;
    const runs = this.context.modules.get(RunsModule);
    await runs.control(runs.find({ kind: 'leaders', server })?.id ?? '', 'cancel', undefined);
    await this.context.modules.get(DiagnosisModule).planStop({ server, mute: null }, null);
    return change === 'taken' ? 'done' : change;
  }
}

function sendsRequests(run: Run): boolean {
  return phaseOfRun(run) === 'active' && run.task.kind !== 'maintenance';
}
