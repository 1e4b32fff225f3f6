import type { ModuleClass } from '../session/module';
import { ActionsModule } from './actions/module';
import { ActivityModule } from './activity/module';
import { AssessmentModule } from './assessment/module';
import { AuditModule } from './audit/module';
import { BalancesModule } from './balances/module';
import { ClusterModule } from './cluster/module';
import { ComparisonsModule } from './comparisons/module';
import { DiagnosisModule } from './diagnosis/module';
import { EchoModule } from './echo/module';
import { EvacuationModule } from './evacuation/module';
import { ExpectedModule } from './expected/module';
import { FailuresModule } from './failures/module';
import { FindingRecordsModule } from './finding-records/module';
import { HandoversModule } from './handovers/module';
import { HistoryModule } from './history/module';
import { IncidentRecordsModule } from './incident-records/module';
import { LagModule } from './lag/module';
import { LeadershipsModule } from './leaderships/module';
import { MaintenanceModule } from './maintenance/module';
import { RaftLogModule } from './raft-log/module';
import { RunsModule } from './runs/module';
import { SchemasModule } from './schemas/module';
import { StepsModule } from './steps/module';
import { StreamingMoveModule } from './streaming-move/module';
import { StreamingModule } from './streaming/module';
import { TopologyModule } from './topology/module';
import { TrendsModule } from './trends/module';
import { UsageModule } from './usage/module';
import { VerificationModule } from './verification/module';

export const engineModules: readonly ModuleClass[] = [
  ClusterModule,
  EchoModule,
  ActivityModule,
  AuditModule,
  LeadershipsModule,
  LagModule,
  IncidentRecordsModule,
  BalancesModule,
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
