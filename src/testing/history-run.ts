import type { ClusterRow } from '#contract/features/cluster.ts';
import type { EvacuationRun } from '#domain/actions/evacuation/evacuation.ts';
import type { ScheduledRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { FindingLog } from '#domain/cluster/diagnosis/finding-log.ts';
import { Rechecks } from '#domain/cluster/diagnosis/rechecks.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { FailureLedger } from '#domain/failures/ledger.ts';
import { ListeningRecord } from '#domain/failures/listening.ts';
import { Activity } from '#engine/modules/activity/activity.ts';
import { EventReader } from '#engine/modules/activity/event-reader.ts';
import { IncidentRecords } from '#engine/modules/incident-records/module.ts';
import { LagModule } from '#engine/modules/lag/module.ts';
import { LeadershipsModule } from '#engine/modules/leaderships/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { TrendsModule } from '#engine/modules/trends/module.ts';
import { viewOf } from '#engine/session/engine-view.ts';
import { Modules, type ModuleContext } from '#engine/session/module.ts';
import { fileHistoryStore } from '#service/state/history-store.ts';
import { at, type TestCluster } from './builders.ts';
import { valueAt } from './lag.ts';
import { Replay } from './replay.ts';
import type { PolledMoment } from './rule-table.ts';
import { keyOf } from './trends.ts';

/** One run of the service, which polls every 2 s from `start` (ms) on. */
export function historyRun(folder: string, start: number, cluster = 'prod', rules: readonly ScheduledRule[] = []) {
  const warnings: string[] = [];
  const store = fileHistoryStore(folder, (text) => warnings.push(text));
  const replay = new Replay(undefined, rules);
  const driver: { run?: EvacuationRun } = {};
  const history = {
    since: at(start),
    activity: new Activity(),
    failures: new FailureLedger(),
    listening: new ListeningRecord(),
    advisoryCursors: new Map(),
    leaderships: new LeadershipsModule(),
    incidents: new IncidentRecords(),
    findings: new FindingLog(),
    rechecks: new Rechecks(),
    lag: new LagModule(),
    trends: new Modules([], { engine: {} } as ModuleContext).get(TrendsModule),
    runs: new RunsModule({ onChange: () => undefined } as ModuleContext),
    actions: { commands: () => Promise.resolve(null) },
    onError: () => undefined,
    maintenance: { cancel: () => Promise.resolve() },
    evacuation: {
      earlier: null as EvacuationRun | null,
      get run() {
        return driver.run ?? this.earlier;
      },
    },
  };
  replay.sources = { earlierSpell: history.rechecks.earlierSpell };
  const modules = [history.leaderships, history.incidents, history.lag, history.trends];
  let keeper: ReturnType<typeof store.keep> | null = null;
  let ms = start;
  const topics = () => viewOf(replay.model, {} as ClusterRow, modules);
  return {
    history,
    store,
    warnings,
    driver,
    topics,
    activity: () => [...history.activity.rows.values()],
    events: (query: HistoryQuery) => [
      ...new EventReader(history.activity.log).select(history.activity.rows, query).values(),
    ],
    spans: () => [...(topics().rows('leaderships')?.values() ?? [])].flatMap(({ spans }) => spans),
    lagAt: (server: string, time: number) => {
      const all =
        topics()
          .rows('lagHistory', { stream: keyOf('S') })
          ?.values() ?? [];
      const series = [...all].find((one) => one.server === server);
      return series && valueAt(series, at(time));
    },
    rates: () =>
      topics()
        .rows('trend', { trend: { kind: 'cluster', id: '', range: 'day' } })
        ?.get(''),
    async identify() {
      keeper = store.keep(cluster, history);
      await store.settled();
      await new Promise(setImmediate);
    },
    /** Afterwards, the folder is as a killed process would leave it. */
    async poll(state: TestCluster | ((ms: number, elapsed: number) => PolledMoment), times: number) {
      for (let n = 0; n < times; n += 1, ms += 2000) {
        const previous = replay.model;
        const model = replay.then(ms + 100, 'poll' in state ? state.poll(ms) : state(ms, 2000 * n).observations);
        history.rechecks.observe(replay.diagnosis, model);
        history.findings.observe(history.rechecks.findings, (id) => replay.diagnosis.allSubjects(id));
        history.activity.compare(model, previous);
        history.activity.evacuation(driver.run, model.now);
        for (const module of modules) module.update(model);
        keeper?.tick(at(ms + 100));
      }
      await store.settled();
    },
    /** As if it had slept until then. */
    skipTo: (later: number) => void (ms = later),
    async stop() {
      keeper?.flush(at(ms));
      await store.settled();
    },
  };
}

export async function identifiedRun(folder: string, start: number, cluster?: string) {
  const run = historyRun(folder, start, cluster);
  await run.identify();
  return run;
}
