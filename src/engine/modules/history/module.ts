import type { StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { FindingLog } from '#domain/cluster/diagnosis/finding-log.ts';
import type { Rechecks } from '#domain/cluster/diagnosis/rechecks.ts';
import type { AdvisoryCursor } from '#domain/failures/advisory-streams.ts';
import type { ListeningRecord } from '#domain/failures/listening.ts';
import type { EngineModule, ModuleContext } from '#engine/session/module.ts';
import { ActionsModule } from '#engine/modules/actions/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { EvacuationModule } from '#engine/modules/evacuation/module.ts';
import { FailuresModule } from '#engine/modules/failures/module.ts';
import { FindingRecordsModule } from '#engine/modules/finding-records/module.ts';
import { IncidentRecordsModule, type IncidentRecords } from '#engine/modules/incident-records/module.ts';
import { LagModule } from '#engine/modules/lag/module.ts';
import { LeadershipsModule } from '#engine/modules/leaderships/module.ts';
import { MaintenanceModule } from '#engine/modules/maintenance/module.ts';
import { RunsModule } from '#engine/modules/runs/module.ts';
import { TrendsModule } from '#engine/modules/trends/module.ts';

/** What the service keeps of a session across restarts. */
export interface SessionHistory extends Pick<ActivityModule, 'activity' | 'failures'> {
  readonly since: LocalMs;
  readonly listening: ListeningRecord;
  readonly advisoryCursors: Map<StreamKey, AdvisoryCursor>;
  readonly leaderships: LeadershipsModule;
  readonly incidents: IncidentRecords;
  readonly findings: FindingLog;
  readonly rechecks: Rechecks;
  readonly lag: LagModule;
  readonly trends: TrendsModule;
  readonly runs: RunsModule;
  readonly actions: Pick<ActionsModule, 'commands'>;
  readonly onError: ModuleContext['onError'];
  readonly maintenance: Pick<MaintenanceModule, 'cancel'>;
  readonly evacuation: Pick<EvacuationModule, 'run' | 'earlier'>;
}

export class HistoryModule implements EngineModule {
  readonly topics = {};

  constructor({ engine: { history: store }, since, storage, modules, onError }: ModuleContext) {
    const { activity, failures, clients } = modules.get(ActivityModule);
    const history = {
      since,
      activity,
      failures,
      listening: clients.listening,
      advisoryCursors: modules.get(FailuresModule).advisoryStreams.cursors,
      leaderships: modules.get(LeadershipsModule),
      incidents: modules.get(IncidentRecordsModule),
      findings: modules.get(FindingRecordsModule).log,
      rechecks: modules.get(DiagnosisModule).rechecks,
      lag: modules.get(LagModule),
      trends: modules.get(TrendsModule),
      runs: modules.get(RunsModule),
      actions: modules.get(ActionsModule),
      onError,
      maintenance: modules.get(MaintenanceModule),
      evacuation: modules.get(EvacuationModule),
    };
    if (store) storage.users.push({ keepHistory: (cluster) => store.keep(cluster, history) });
  }
}
