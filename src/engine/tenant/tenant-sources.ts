import type { AccountId } from '#domain/base/ids.ts';
import { accountCodes } from '#domain/cluster/diagnosis/accounts/codes.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { FindingLog } from '#domain/cluster/diagnosis/finding-log.ts';
import { accountOfSubject } from '#domain/cluster/diagnosis/finding-record.ts';
import { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { workCodes } from '#domain/cluster/diagnosis/work/codes.ts';
import type { IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import { oncePer } from '#lib/once-per.ts';
import type { EventArchive } from '#engine/modules/activity/event-archive.ts';
import { EventReader } from '#engine/modules/activity/event-reader.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { TenantActivity } from '#engine/modules/activity/tenant-activity.ts';
import { AuditModule } from '#engine/modules/audit/module.ts';
import { tenantAudit } from '#engine/modules/audit/tenant-audit.ts';
import { BalancesModule, balanceTopics } from '#engine/modules/balances/module.ts';
import { ClusterModule } from '#engine/modules/cluster/module.ts';
import { ConsumerTimesModule } from '#engine/modules/consumer-times/module.ts';
import { DiagnosisModule } from '#engine/modules/diagnosis/module.ts';
import { TenantDiagnosis } from '#engine/modules/diagnosis/tenant-diagnosis.ts';
import { FindingRecordsModule, recordsOf } from '#engine/modules/finding-records/module.ts';
import { earlierOutages, joinedLog } from '#engine/modules/incident-records/earlier-outages.ts';
import { IncidentRecords, IncidentRecordsModule } from '#engine/modules/incident-records/module.ts';
import { LagModule, LagView } from '#engine/modules/lag/module.ts';
import { RunsModule, seenBy } from '#engine/modules/runs/module.ts';
import { TrendsModule } from '#engine/modules/trends/module.ts';
import { TenantTrends } from '#engine/modules/trends/tenant-trends.ts';
import { VerificationModule } from '#engine/modules/verification/module.ts';
import type { Modules, TenantContext, TopicSource } from '#engine/session/module.ts';

/** What a tenant's own rules can find about its streams, consumers and limits. */
const tenantCodes: ReadonlySet<FindingCode> = new Set([
  ...workCodes,
  ...replicaCodes.filter((code) => code !== 'uniqueTagShared' && code !== 'noRoomToRebuild'),
  ...accountCodes.filter((code) => code.startsWith('account')),
]);

/** All that a tenant of the service sees of a session. Each source is given the model of that account alone. */
export function tenantSources(modules: Modules, tenant: TenantContext): readonly TopicSource[] {
  const { account } = tenant;
  const { clock, onError } = modules.context;
  const [activity, lag, { book }] = [modules.get(ActivityModule), modules.get(LagModule), modules.get(BalancesModule)];
  // An account has a model only while it is looked at.
  const [{ log }, until] = [activity.activity, clock.now()];
  const outages = oncePer<EventArchive, readonly IncidentRecord[]>(() => earlierOutages(log, account, until));
  const records = new IncidentRecords(() => outages(log.archive));
  records.log = joinedLog(modules.get(IncidentRecordsModule).log, log, account, until);
  return [
    { topics: modules.get(ClusterModule).topics },
    activityOf(activity, account),
    { topics: { audit: () => tenantAudit(modules.get(AuditModule).log.entries, account) } },
    new LagView(lag.history, ({ streams }) => lag.history.store.useOf(streams.keys())),
    records,
    { topics: balanceTopics(book) },
    { topics: modules.get(ConsumerTimesModule).topics },
    new TenantTrends(modules.get(TrendsModule).history, book, account),
    { topics: modules.get(VerificationModule).newTopics() },
    new TenantDiagnosis(tenant, modules.get(DiagnosisModule), records, onError),
    findingRecordsOf(modules.get(FindingRecordsModule).log, account),
    { topics: modules.get(RunsModule).topicsOf((run) => seenBy(account, run)) },
  ];
}

function activityOf({ activity, clients }: ActivityModule, account: AccountId): TopicSource {
  const own = new TenantActivity(account);
  const reader = new EventReader(activity.log, own);
  return {
    // Also while nobody watches, or the entries of other accounts could displace this one's unseen.
    update: () => {
      own.of(activity.rows);
      reader.update();
    },
    topics: {
      activity: (_, { history }) => reader.select(own.of(activity.rows), history),
      advisoryCoverage: () => clients.coverage(account),
    },
  };
}

/** From the cluster's, because a tenant's own rules run only while it is looked at. */
export function findingRecordsOf(log: FindingLog, account: AccountId): TopicSource {
  return recordsOf(log, ({ code, subject }) => tenantCodes.has(code) && accountOfSubject(subject) === account);
}
