import access from './en/access.ts';
import accounts from './en/accounts.ts';
import actions from './en/actions.ts';
import activity from './en/activity.ts';
import audit from './en/audit.ts';
import backup from './en/backup.ts';
import bucketList from './en/bucket-list.ts';
import buckets from './en/buckets.ts';
import bulk from './en/bulk.ts';
import client from './en/client.ts';
import clients from './en/clients.ts';
import consumer from './en/consumer.ts';
import balance from './en/balance.ts';
import copies from './en/copies.ts';
import protobuf from './en/protobuf.ts';
import refusals from './en/refusals.ts';
import removal from './en/removal.ts';
import effects from './en/effects.ts';
import evacuate from './en/evacuate.ts';
import expected from './en/expected.ts';
import failures from './en/failures.ts';
import fates from './en/fates.ts';
import findingsAccounts from './en/findings-accounts.ts';
import findingsConclave from './en/findings-conclave.ts';
import findingsExpected from './en/findings-expected.ts';
import findingsMeta from './en/findings-meta.ts';
import findingsReplicas from './en/findings-replicas.ts';
import findingsServers from './en/findings-servers.ts';
import findingsWork from './en/findings-work.ts';
import guard from './en/guard.ts';
import handoverTroubles from './en/handover-troubles.ts';
import handovers from './en/handovers.ts';
import incidents from './en/incidents.ts';
import lag from './en/lag.ts';
import leaders from './en/leaders.ts';
import levels from './en/levels.ts';
import liveSubjects from './en/live-subjects.ts';
import maintenance from './en/maintenance.ts';
import messages from './en/messages.ts';
import meta from './en/meta.ts';
import moves from './en/moves.ts';
import replace from './en/replace.ts';
import overview from './en/overview.ts';
import palette from './en/palette.ts';
import placement from './en/placement.ts';
import report from './en/report.ts';
import runs from './en/runs.ts';
import servers from './en/servers.ts';
import spread from './en/spread.ts';
import streams from './en/streams.ts';
import topology from './en/topology.ts';
import trends from './en/trends.ts';
import verify from './en/verify.ts';
import wall from './en/wall.ts';
import wallStatus from './en/wall-status.ts';
import webhook from './en/webhook.ts';
import whatIf from './en/what-if.ts';

/** Words of the screens and of what is done on them: loaded with the first screen. */
export const pageMessages = {
  access,
  accounts,
  actions,
  activity,
  audit,
  backup,
  'bucket-list': bucketList,
  buckets,
  bulk,
  client,
  clients,
  consumer,
  effects,
  balance,
  copies,
  refusals,
  removal,
  evacuate,
  expected,
  failures,
  fates,
  'findings-accounts': findingsAccounts,
  'findings-conclave': findingsConclave,
  'findings-expected': findingsExpected,
  'findings-meta': findingsMeta,
  'findings-replicas': findingsReplicas,
  'findings-servers': findingsServers,
  'findings-work': findingsWork,
  guard,
  'handover-troubles': handoverTroubles,
  handovers,
  incidents,
  lag,
  leaders,
  levels,
  messages,
  meta,
  'live-subjects': liveSubjects,
  maintenance,
  moves,
  spread,
  replace,
  overview,
  palette,
  placement,
  protobuf,
  report,
  runs,
  servers,
  streams,
  topology,
  trends,
  verify,
  wall,
  'wall-status': wallStatus,
  webhook,
  'what-if': whatIf,
};
