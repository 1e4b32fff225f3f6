import { evacuationClusterOf } from '#domain/actions/evacuation/evacuation.ts';
import { areRoutesCurrent, isPictureCurrent } from '#domain/actions/maintenance/current-picture.ts';
import { decideStop, type StopDecision, type StopFacts } from '#domain/actions/maintenance/stop-decision.ts';
import { advanceMarks, type WriteMarks } from '#domain/actions/maintenance/write-marks.ts';
import { peersOf } from '#domain/actions/preconditions/group.ts';
import { keepIdentity } from '#domain/base/equality.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { reachableAmong } from '#domain/cluster/model/reachable.ts';
import { stalledRoutes } from '#domain/cluster/topology/stalled-routes.ts';
import { isBulk, isHandover, isSameTask, phaseOfRun, type Run } from '#domain/runs/run.ts';
import { levelOf } from '#domain/session/access/levels.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import type { GrantBook } from './grant-book.ts';

/** What is kept for a server that nobody asks about any more is dropped after this time (ms). */
const keptFor: DurationMs = 60_000;
/** Runs that move a server's leaders belong to one maintenance if they begin within this time of each other (ms). */
const maxPauseBetweenRuns: DurationMs = 300_000;

interface Decided {
  readonly model: ClusterModel;
  readonly marks: WriteMarks;
  readonly decision: StopDecision;
}

/** Gathers all that the engine knows for the decision about a server, for as long as a page or a script asks. */
export class StopDecisions {
  readonly #latest = new Map<ServerName, Decided>();

  constructor(
    private readonly context: ModuleContext,
    private readonly grants: GrantBook,
  ) {}

  update({ now }: ClusterModel): void {
    for (const [name, { model }] of this.#latest) if (Math.abs(now - model.now) > keptFor) this.#latest.delete(name);
  }

  of(model: ClusterModel, server: ServerModel): StopDecision {
    const before = this.#latest.get(server.name);
    if (before?.model === model) return before.decision;
    const cluster = evacuationClusterOf(model);
    const here = cluster.streams.filter((stream) => peersOf(stream).includes(server.name));
    const marks = advanceMarks(before?.marks ?? new Map(), here);
    const { modules, collector, identity } = this.context;
    const diagnosis = modules.get(DiagnosisModule);
    const { grant } = this.grants;
    const areRoutesDenied = collector.areLinksDenied;
    const areRoutesRead = areRoutesDenied || areRoutesCurrent(model);
    const runs = modules.get(RunsModule);
    const holders = new Set(here.map(({ key }) => runs.holderOf(key)?.id));
    const facts: StopFacts = {
      cluster,
      consumers: [...model.consumers.values()],
      marks,
      stalledRoutes: stalledRoutes({ reports: this.context.host.facts.links, servers: model.servers, now: model.now }),
      now: model.now,
      isRead: isPictureCurrent(model) && areRoutesRead && diagnosis.hasJudged && grant !== undefined,
      areRoutesDenied,
      incidents: [...diagnosis.incidents.values()],
      subjectsOf: (finding) => diagnosis.subjectsOf(finding),
      grant: grant ?? null,
      isReached: reachableAmong(cluster.accounts),
      hasSystemUser: levelOf(identity()) === 'system',
      ...runsAround([...runs.rows.values()], holders, server, model.now),
    };
    const decision = keepIdentity(before?.decision, decideStop(facts, server));
    this.#latest.set(server.name, { model, marks, decision });
    return decision;
  }
}

/** `holders`: the ids of the runs that have one of the server's streams to themselves. */
function runsAround(
  runs: readonly Run[],
  holders: ReadonlySet<string | undefined>,
  server: ServerModel,
  now: LocalMs,
): Pick<StopFacts, 'otherRun' | 'leaderRun' | 'leavingSince'> {
  const own = runs.filter(({ task }) => isSameTask(task, { kind: 'leaders', server: server.name }));
  const active = runs.filter((run) => phaseOfRun(run) === 'active');
  return {
    otherRun: active.find((run) => !own.includes(run) && (changesGroups(run) || holders.has(run.id)))?.progress ?? null,
    leaderRun: active.find((run) => own.includes(run))?.progress ?? null,
    leavingSince: firstOfSeries(own, server, now),
  };
}

function changesGroups({ task }: Run): boolean {
  if (task.kind === 'verification') return task.movesLeaders;
  // A handover creates and deletes streams as it goes, and any server may be chosen for one.
  return isBulk(task) || isHandover(task) || ['leaders', 'evacuation', 'spread', 'peerChange'].includes(task.kind);
}

/** When the first run of the server's present maintenance began. `null`: none is under way. */
function firstOfSeries(runs: readonly Run[], { upSince, granted }: ServerModel, now: LocalMs): LocalMs | null {
  const isGoingOn = runs.some((run) => phaseOfRun(run) === 'active');
  let first: LocalMs | null = null;
  for (const { startedAt } of runs.toSorted((a, b) => b.startedAt - a.startedAt)) {
    const next: number = first ?? (isGoingOn ? startedAt : (granted?.since ?? now));
    if (startedAt < (upSince ?? 0) || next - startedAt > maxPauseBetweenRuns) break;
    first = startedAt;
  }
  return first;
}
