import type { StreamKey } from '../../../domain/base/ids';
import type { LocalMs } from '../../../domain/base/time';
import type { FindingLog } from '../../../domain/cluster/diagnosis/finding-log';
import type { AdvisoryCursor } from '../../../domain/failures/advisory-streams';
import type { ListeningRecord } from '../../../domain/failures/listening';
import type { EngineModule, ModuleContext } from '../../session/module';
import { ActivityModule } from '../activity/module';
import { EvacuationModule } from '../evacuation/module';
import { FailuresModule } from '../failures/module';
import { FindingRecordsModule } from '../finding-records/module';
import { IncidentRecordsModule, type IncidentRecords } from '../incident-records/module';
import { LagModule } from '../lag/module';
import { LeadershipsModule } from '../leaderships/module';
import { MaintenanceModule } from '../maintenance/module';
import { RunsModule } from '../runs/module';
import { TrendsModule } from '../trends/module';

/** What the service keeps of a session across restarts. */
export interface SessionHistory extends Pick<ActivityModule, 'activity' | 'failures'> {
  readonly since: LocalMs;
  readonly listening: ListeningRecord;
  readonly advisoryCursors: Map<StreamKey, AdvisoryCursor>;
  readonly leaderships: LeadershipsModule;
  readonly incidents: IncidentRecords;
  readonly findings: FindingLog;
  readonly lag: LagModule;
  readonly trends: TrendsModule;
  readonly runs: RunsModule;
  readonly maintenance: Pick<MaintenanceModule, 'cancel'>;
  readonly evacuation: Pick<EvacuationModule, 'run' | 'earlier'>;
}

export class HistoryModule implements EngineModule {
  readonly topics = {};

  constructor({ engine: { history: store }, since, storage, modules }: ModuleContext) {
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
      lag: modules.get(LagModule),
      trends: modules.get(TrendsModule),
      runs: modules.get(RunsModule),
      maintenance: modules.get(MaintenanceModule),
      evacuation: modules.get(EvacuationModule),
    };
    if (store) storage.users.push({ keepHistory: (cluster) => store.keep(cluster, history) });
  }
}
