import access from './en/access';
import accounts from './en/accounts';
import actions from './en/actions';
import activity from './en/activity';
import audit from './en/audit';
import backup from './en/backup';
import bucketList from './en/bucket-list';
import buckets from './en/buckets';
import bulk from './en/bulk';
import client from './en/client';
import clients from './en/clients';
import consumer from './en/consumer';
import balance from './en/balance';
import copies from './en/copies';
import protobuf from './en/protobuf';
import refusals from './en/refusals';
import removal from './en/removal';
import effects from './en/effects';
import evacuate from './en/evacuate';
import expected from './en/expected';
import failures from './en/failures';
import findingsAccounts from './en/findings-accounts';
import findingsConclave from './en/findings-conclave';
import findingsExpected from './en/findings-expected';
import findingsMeta from './en/findings-meta';
import findingsReplicas from './en/findings-replicas';
import findingsServers from './en/findings-servers';
import findingsWork from './en/findings-work';
import guard from './en/guard';
import handoverTroubles from './en/handover-troubles';
import handovers from './en/handovers';
import incidents from './en/incidents';
import lag from './en/lag';
import leaders from './en/leaders';
import levels from './en/levels';
import liveSubjects from './en/live-subjects';
import maintenance from './en/maintenance';
import messages from './en/messages';
import meta from './en/meta';
import moves from './en/moves';
import replace from './en/replace';
import overview from './en/overview';
import palette from './en/palette';
import placement from './en/placement';
import report from './en/report';
import runs from './en/runs';
import servers from './en/servers';
import spread from './en/spread';
import streams from './en/streams';
import topology from './en/topology';
import trends from './en/trends';
import verify from './en/verify';
import wall from './en/wall';
import wallStatus from './en/wall-status';
import webhook from './en/webhook';
import whatIf from './en/what-if';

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
