import type { PipelineDeps } from '#commands/deps.ts';
import { HandoverRun, type HandoverHost } from '#commands/handovers/handover-run.ts';
import { readPlan, type PlanHost } from '#commands/handovers/read-plan.ts';
import { siteOf } from '#commands/handovers/site.ts';
import type { Ops } from '#contract/contract.ts';
import { withSuccessor } from '#domain/actions/expected/successor.ts';
import { keepMapIdentity } from '#domain/base/equality.ts';
import { accountInKey, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { successorOf } from '#domain/cluster/model/previous-copy.ts';
import { moveFailures } from '#domain/failures/move-failures.ts';
import { isBeforeSwitch, isOver } from '#domain/handovers/course.ts';
import type { DestinationAccount, Handover, HandoverChoices, Leg } from '#domain/handovers/handover.ts';
import { refusedPlan, type OrderedPlan } from '#domain/handovers/plan.ts';
import { newRecord, type HandoverRecord } from '#domain/handovers/record.ts';
import { settingsIn } from '#domain/handovers/settings.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { ExpectedModule } from '#engine/modules/expected/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { notAvailable, type OpHandler, type OpHandlers } from '#engine/serving/op-server.ts';
import { noRows, type TopicRows } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok } from '#lib/result.ts';
import { Serial } from '#lib/serial.ts';
import { countOnlyIn } from '#commands/handovers/compare.ts';
import { HandoverStream } from '#commands/handovers/handover-stream.ts';
import { attempt, type HandoverAttempt } from '#commands/handovers/step-error.ts';
import { OriginNotes } from './origin-notes.ts';
import { remoteSite, type OtherClusters } from './other-sites.ts';
import { handoversDocument, originsDocument, readHandovers, readOrigins } from './saved.ts';

type Host = HandoverHost & PlanHost;

/** For how long a comparison repeats a request while a person waits (ms). */
const patience: DurationMs = 10_000;

/** The conversions and failovers of one cluster: plans them, lists them, and keeps the unfinished ones on disk. */
export class ServedHandovers implements EngineModule {
  readonly #runs = new Map<string, HandoverRun>();
  /** Two handovers of one stream must not be started side by side. */
  readonly #starts = new Serial();
  #rows: TopicRows<Handover> = noRows;
  #notes: OriginNotes | null = null;
  /** Set once it is certain which cluster this is. It resolves with `null` for a read-only user. */
  #host: Promise<Host | null> | null = null;
  #isStopped = false;

  constructor(
    private readonly context: ModuleContext,
    private readonly others: OtherClusters,
  ) {}

  readonly topics: TopicReaders = {
    handovers: () => {
      const fresh = [...this.#runs].map(([id, run]) => [id, run.shown] as const);
      return (this.#rows = keepMapIdentity(this.#rows, new Map(fresh)));
    },
  };

  readonly operations: Partial<OpHandlers> = {
    handoverDestinations: this.#handler((host, _, person) => this.#destinations(host, person)),
    planHandover: this.#handler(async (host, choices, person) => {
      const planned = await this.#plan(host, choices, person);
      return planned.ok ? ok(planned.value.plan) : planned;
    }),
    comparePreviousCopy: this.#handler((host, { stream }, person, signal) =>
      this.#compare(host, stream, person, signal),
    ),
    startHandover: this.#handler((host, request, person) => this.#starts.run(() => this.#start(host, request, person))),
    controlHandover: this.#handler(async (_, { id, stream, control }, person) => {
      const run = this.#runs.get(id);
      if (run?.record.stream !== stream) return false;
      return (await this.#mayActIn(run.record.legs[0]?.to.cluster ?? null, person)) && run.control(control, person);
    }),
  };

  update(model: ClusterModel): void {
    const { modules, onError } = this.context;
    void this.#open()?.catch(onError);
    this.#notes?.update(model, () => modules.get(BalancesModule).book.copies.all(model)).catch(onError);
    this.#noteConversions();
    for (const [id, run] of this.#runs)
      if (isOver(run.record) && !modules.get(RunsModule).rows.has(id)) this.#runs.delete(id);
  }

  stop(): void {
    this.#isStopped = true;
    for (const run of this.#runs.values()) run.stop();
  }

  #handler<Args, Value>(
    work: (host: Host, args: Args, person: string, signal: AbortSignal) => Promise<Value>,
  ): OpHandler<Args, Value> {
    return async (args, { page, signal }) => {
      const host = await this.#open();
      return host && page.service ? ok(await work(host, args, page.service.person, signal)) : notAvailable;
    };
  }

  #open(): Promise<Host | null> | null {
    const documents = this.#host ? null : this.context.documents();
    if (documents === null) return this.#host;
    return (this.#host = (async () => {
      const commands = await this.context.modules.get(ActionsModule).commands();
      if (commands === null) return null;
      const [records, notes] = await Promise.all([documents.read(handoversDocument), documents.read(originsDocument)]);
      if (this.#isStopped) return null;
      this.#notes = new OriginNotes(readOrigins(notes), documents);
      const host = this.#hostOf(commands.pipeline, (all) => documents.write(handoversDocument, all));
      const runs = readHandovers(records).map((record) => new HandoverRun(host, record));
      for (const run of runs) this.#list(run);
      for (const run of runs) run.restart();
      return host;
    })());
  }

  #hostOf(deps: PipelineDeps, write: (all: readonly HandoverRecord[]) => Promise<void>): Host {
    const { engine, modules, model, onChange, onError } = this.context;
    const own = siteOf(deps);
    return {
      deps,
      siteOf: (cluster) => (cluster === null ? own : remoteSite(this.others, cluster)),
      save: (changed) => {
        const others = [...this.#runs.values()].map(({ record }) => record).filter(({ id }) => id !== changed.id);
        const unfinished = [...others, changed].filter((one) => !isOver(one));
        // A write to a failing disk is held in memory, and succeeds.
        return write(unfinished).then(
          () => (engine.stateFault?.() ?? null) === null,
          () => false,
        );
      },
      handOn: (record) => this.#handOn(record),
      linksOf: (stream) => modules.get(BalancesModule).book.copies.of(stream, model()),
      noteOf: (mirror) => this.#notes?.of(mirror),
      onChange,
      onError,
    };
  }

  async #destinations(host: Host, person: string): Promise<readonly DestinationAccount[]> {
    const clusters = [null, ...(await this.others.allowedTo(person))];
    const lists = await Promise.all(clusters.map((cluster) => host.siteOf(cluster).destinations()));
    return lists.flatMap((list, at) => list.map((one) => ({ ...one, cluster: clusters[at] ?? null })));
  }

  async #plan(host: Host, choices: HandoverChoices, person: string): HandoverAttempt<OrderedPlan> {
    const cluster = choices.kind === 'convert' ? choices.to.cluster : null;
    if (!(await this.#mayActIn(cluster, person))) return ok(refusedPlan('notAvailableThere'));
    const planned = await readPlan(host, choices);
    const holder = choices.kind === 'convert' ? host.deps.runOn?.(choices.stream) : undefined;
    const isBusy =
      holder !== undefined ||
      (planned.ok && this.#rivalsOf(choices, planned.value.plan.legs).some((run) => !givesWayTo(choices, run.record)));
    return isBusy ? ok(refusedPlan('busy')) : planned;
  }

  async #compare(host: Host, stream: StreamKey, person: string, signal: AbortSignal): HandoverAttempt<number> {
    const config = host.deps.model()?.streams.get(stream)?.config;
    const successor = config ? successorOf(stream, config) : null;
    if (successor === null) return err({ kind: 'streamGone' });
    if (!(await this.#mayActIn(successor.cluster, person)))
      return err({ kind: 'request', failure: { kind: 'denied' } });
    const wait = { clock: host.deps.clock, signal, timeout: patience };
    const other = new HandoverStream(host.siteOf(successor.cluster), successor.stream, wait);
    return attempt(() => countOnlyIn(new HandoverStream(host.siteOf(null), stream, wait), other));
  }

  /** Gives the stream that has taken over what Conclave keeps about the converted one. It may be called twice. */
  async #handOn({ legs, person, lastSeq, old, wanted }: HandoverRecord): Promise<void> {
    const { modules } = this.context;
    const [from, to] = [legs[0]?.from.stream, legs.at(-1)?.to];
    if (from === undefined || to === undefined) return;
    const successor = to.cluster === null ? to.stream : null;
    const retentions = [settingsIn(old)['retention'], settingsIn(wanted)['retention']] as const;
    if (successor !== null)
      moveFailures(modules.get(ActivityModule).failures, { from, to: successor, lastSeq, retentions });
    const expected = modules.get(ExpectedModule).list;
    if (expected.status?.kind === 'none') return;
    await expected.change(
      () => [accountInKey(successor ?? from)],
      (list, model, at) => withSuccessor(list, [from, successor], model, { at, by: person }),
    );
  }

  /** The service has checked the person's role in this cluster, but not in another. */
  async #mayActIn(cluster: string | null, person: string): Promise<boolean> {
    return cluster === null || (await this.others.allowedTo(person)).includes(cluster);
  }

  /** The unfinished handovers that involve any of these streams. An unfinished failover is no reason to leave its origin open. */
  #rivalsOf(choices: HandoverChoices, legs: readonly Leg[]): readonly HandoverRun[] {
    const onlyCloses = choices.kind === 'comeBack' && choices.until === 'close';
    const endsOf = (all: readonly Leg[]) =>
      all.flatMap(({ from, to }) => [from, to]).map((end) => `${end.cluster ?? ''}\n${end.stream}`);
    const ends = new Set(endsOf(legs));
    return [...this.#runs.values()]
      .filter(({ record }) => !isOver(record) && !(onlyCloses && record.kind === 'failOver'))
      .filter(({ record }) => endsOf(record.legs).some((end) => ends.has(end)));
  }

  async #start(
    host: Host,
    { choices, basis, removes }: Ops['startHandover']['args'],
    person: string,
  ): Promise<Ops['startHandover']['value']> {
    const planned = await this.#plan(host, choices, person);
    if (!planned.ok) return planned;
    const { plan, order } = planned.value;
    if (order === null || plan.basis !== basis || (plan.removes !== undefined && !removes))
      return err({ kind: 'planChanged' });
    if (choices.kind === 'convert' && choices.to.cluster !== null) {
      const isNoted = await host
        .siteOf(choices.to.cluster)
        .audit(person, { kind: 'streamMoveIn', stream: choices.to.stream });
      if (!isNoted) return err({ kind: 'request', failure: { kind: 'notSent', reason: 'auditNotSaved' } });
    }
    for (const rival of this.#rivalsOf(choices, plan.legs)) await rival.control('abandon', person);
    const { kind, stream } = choices;
    const head = { id: randomId().slice(0, 16), kind, stream, person, startedAt: host.deps.clock.now() };
    const run = new HandoverRun(host, newRecord(head, plan, order), true);
    this.#runs.set(head.id, run);
    const started = await run.start();
    if (started.ok) this.#list(run);
    else this.#runs.delete(head.id);
    return started.ok ? ok(head.id) : started;
  }

  /** A conversion that keeps the name deletes its stream, and the failed messages must outlast that. */
  #noteConversions(): void {
    const { convertedUntil } = this.context.modules.get(ActivityModule).failures;
    const now = this.context.clock.now();
    const records = [...this.#runs.values()].map(({ record }) => record);
    const converting = records.filter((one) => one.legs.length > 1 && !isOver(one)).map(({ stream }) => stream);
    for (const [stream, until] of convertedUntil) convertedUntil.set(stream, Math.min(until, now));
    for (const stream of converting) convertedUntil.set(stream, Infinity);
  }

  #list(run: HandoverRun): void {
    const { id, kind, stream, person, startedAt } = run.record;
    const status = () => run.runner.status();
    const own = run.record.legs
      .flatMap(({ from, to }) => [from, to])
      .flatMap((end) => (end.cluster === null ? [end.stream] : []));
    const holds = () => (isOver(run.record) ? [] : own);
    const head = { task: { kind, stream }, account: accountInKey(stream), person, byTenant: false, startedAt };
    this.#runs.set(id, run);
    this.#noteConversions();
    this.context.modules.get(RunsModule).add(head, { status, holds, hasOwnControls: true }, id);
    this.context.onChange();
  }
}

/** A failover that has stopped because its origin failed meanwhile must not stand in the way of the next. */
function givesWayTo({ kind }: HandoverChoices, earlier: HandoverRecord): boolean {
  const isIdle = earlier.state === 'stopped' || earlier.state === 'interrupted';
  return kind !== 'convert' && earlier.kind === kind && isIdle && isBeforeSwitch(earlier);
}
