import access from './zh-CN/access';
import accounts from './zh-CN/accounts';
import actions from './zh-CN/actions';
import activity from './zh-CN/activity';
import audit from './zh-CN/audit';
import backup from './zh-CN/backup';
import bucketFields from './zh-CN/bucket-fields';
import bucketList from './zh-CN/bucket-list';
import buckets from './zh-CN/buckets';
import bulk from './zh-CN/bulk';
import checks from './zh-CN/checks';
import client from './zh-CN/client';
import clients from './zh-CN/clients';
import clusters from './zh-CN/clusters';
import config from './zh-CN/config';
import connect from './zh-CN/connect';
import consumer from './zh-CN/consumer';
import consumerFields from './zh-CN/consumer-fields';
import consumerRules from './zh-CN/consumer-rules';
import effects from './zh-CN/effects';
import embed from './zh-CN/embed';
import evacuate from './zh-CN/evacuate';
import expected from './zh-CN/expected';
import findingsAccounts from './zh-CN/findings-accounts';
import findingsConclave from './zh-CN/findings-conclave';
import findingsExpected from './zh-CN/findings-expected';
import findingsMeta from './zh-CN/findings-meta';
import findingsReplicas from './zh-CN/findings-replicas';
import findingsServers from './zh-CN/findings-servers';
import findingsWork from './zh-CN/findings-work';
import guard from './zh-CN/guard';
import incidents from './zh-CN/incidents';
import lag from './zh-CN/lag';
import leaders from './zh-CN/leaders';
import messages from './zh-CN/messages';
import meta from './zh-CN/meta';
import model from './zh-CN/model';
import moves from './zh-CN/moves';
import overview from './zh-CN/overview';
import palette from './zh-CN/palette';
import placement from './zh-CN/placement';
import problems from './zh-CN/problems';
import restore from './zh-CN/restore';
import rights from './zh-CN/rights';
import runs from './zh-CN/runs';
import servers from './zh-CN/servers';
import service from './zh-CN/service';
import shell from './zh-CN/shell';
import streamFields from './zh-CN/stream-fields';
import streaming from './zh-CN/streaming';
import streamingMove from './zh-CN/streaming-move';
import streamingPlan from './zh-CN/streaming-plan';
import streamRules from './zh-CN/stream-rules';
import streams from './zh-CN/streams';
import topology from './zh-CN/topology';
import trends from './zh-CN/trends';
import ui from './zh-CN/ui';
import wall from './zh-CN/wall';
import walls from './zh-CN/walls';
import wallStatus from './zh-CN/wall-status';
import webhook from './zh-CN/webhook';
import whatIf from './zh-CN/what-if';
import wizard from './zh-CN/wizard';

/** Simplified Chinese, complete, in one chunk that only its readers load. */
export const chinese = {
  access,
  accounts,
  actions,
  activity,
  audit,
  backup,
  'bucket-fields': bucketFields,
  'bucket-list': bucketList,
  buckets,
  bulk,
  checks,
  client,
  clients,
  clusters,
  config,
  connect,
  consumer,
  'consumer-fields': consumerFields,
  'consumer-rules': consumerRules,
  effects,
  embed,
  evacuate,
  expected,
  'findings-accounts': findingsAccounts,
  'findings-conclave': findingsConclave,
  'findings-expected': findingsExpected,
  'findings-meta': findingsMeta,
  'findings-replicas': findingsReplicas,
  'findings-servers': findingsServers,
  'findings-work': findingsWork,
  guard,
  incidents,
  lag,
  leaders,
  messages,
  meta,
  model,
  moves,
  overview,
  palette,
  placement,
  problems,
  restore,
  rights,
  runs,
  servers,
  service,
  shell,
  'stream-fields': streamFields,
  'stream-rules': streamRules,
  streaming,
  'streaming-move': streamingMove,
  'streaming-plan': streamingPlan,
  streams,
  topology,
  trends,
  ui,
  wall,
  walls,
  'wall-status': wallStatus,
  webhook,
  'what-if': whatIf,
  wizard,
};
