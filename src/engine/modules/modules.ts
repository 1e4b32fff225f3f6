import type { ModuleClass } from '#engine/session/module.ts';
import { ActionsModule } from './actions/module.ts';
import { ActivityModule } from './activity/module.ts';
import { AssessmentModule } from './assessment/module.ts';
import { AuditModule } from './audit/module.ts';
import { BalancesModule } from './balances/module.ts';
import { ClusterModule } from './cluster/module.ts';
import { ComparisonsModule } from './comparisons/module.ts';
import { ConsumerTimesModule } from './consumer-times/module.ts';
import { DiagnosisModule } from './diagnosis/module.ts';
import { EchoModule } from './echo/module.ts';
import { EvacuationModule } from './evacuation/module.ts';
import { ExpectedModule } from './expected/module.ts';
import { FailuresModule } from './failures/module.ts';
import { FindingRecordsModule } from './finding-records/module.ts';
import { HandoversModule } from './handovers/module.ts';
import { HistoryModule } from './history/module.ts';
import { IncidentRecordsModule } from './incident-records/module.ts';
import { LagModule } from './lag/module.ts';
import { LeadershipsModule } from './leaderships/module.ts';
import { MaintenanceModule } from './maintenance/module.ts';
import { RaftLogModule } from './raft-log/module.ts';
import { RunsModule } from './runs/module.ts';
import { SchemasModule } from './schemas/module.ts';
import { StepsModule } from './steps/module.ts';
import { StreamingMoveModule } from './streaming-move/module.ts';
import { StreamingModule } from './streaming/module.ts';
import { TopologyModule } from './topology/module.ts';
import { TrendsModule } from './trends/module.ts';
import { UsageModule } from './usage/module.ts';
import { VerificationModule } from './verification/module.ts';

export const engineModules: readonly ModuleClass[] = [
  ClusterModule,
  EchoModule,
  ActivityModule,
  AuditModule,
  LeadershipsModule,
  LagModule,
  IncidentRecordsModule,
  BalancesModule,
  ConsumerTimesModule,
  TrendsModule,
  TopologyModule,
  RaftLogModule,
  UsageModule,
  ExpectedModule,
  ComparisonsModule,
  VerificationModule,
  DiagnosisModule,
  FindingRecordsModule,
  StreamingModule,
  ActionsModule,
  RunsModule,
  StepsModule,
  FailuresModule,
  SchemasModule,
  HandoversModule,
  MaintenanceModule,
  AssessmentModule,
  StreamingMoveModule,
  EvacuationModule,
  HistoryModule,
];
