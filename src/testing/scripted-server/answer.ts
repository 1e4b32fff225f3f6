import { consumerInfo, message, streamInfo } from './asset-replies.ts';
import { nextLeader, streamId, type ScriptedCluster, type ScriptedNode } from './cluster.ts';
import { gatewayz, leafz, routez } from './link-replies.ts';
import { raftz } from './raft-replies.ts';
import { accountJsz, accountz, idz, jsz, statsz, time, userInfo, type ScriptedJszOptions } from './replies.ts';
import { accountStatz, connz, healthz, varz } from './server-replies.ts';

/** The result of a request: replies by server (`null`: from the cluster as a whole), or "no responders". */
export type ScriptedResponse =
  | {
      readonly kind: 'replies';
      readonly replies: readonly { readonly server: string | null; readonly json: unknown }[];
    }
  | { readonly kind: 'noResponders' };

/** An event caused by a change to the cluster. */
export interface ScriptedEvent {
  readonly subject: string;
  readonly json: unknown;
}

export interface ScriptedRequester {
  readonly user: string;
  readonly account: string;
  /** The server that the client is connected to. */
  readonly server: string | undefined;
}

const noRespondersResponse: ScriptedResponse = { kind: 'noResponders' };

/** Responds to a request as the cluster's servers would, and applies any change that it makes. */
export function answer(
  cluster: ScriptedCluster,
  subject: string,
  body: string,
  asker: ScriptedRequester,
  emit: (event: ScriptedEvent) => void,
): ScriptedResponse {
  const wanted = /"server_name":"([^"]+)","exact_match"/.exec(body)?.[1] ?? '';
  const up = [...cluster.nodes.values()].filter((node) => node.up && node.name.includes(wanted));
  const ping = /^\$SYS\.REQ\.SERVER\.PING(?:\.(\w+))?$/.exec(subject);
  if (ping) return pinged(cluster, up, ping[1] ?? 'STATSZ', body);
  const one = /^\$SYS\.REQ\.SERVER\.(\w+)\.(VARZ|CONNZ)$/.exec(subject);
  if (one) {
    const make = (node: ScriptedNode) => (one[2] === 'VARZ' ? varz(cluster, node) : connz(cluster, node, body));
    return each(
      up.filter(({ id }) => id === one[1]),
      make,
    );
  }
  const account = /^\$SYS\.REQ\.ACCOUNT\.([^.]+)\.JSZ$/.exec(subject)?.[1];
  if (account !== undefined) return each(up, (node) => accountJsz(cluster, node, account, options(body)));
  if (subject === '$SYS.REQ.ACCOUNT.PING.STATZ') return each(up, (node) => accountStatz(cluster, node));
  if (subject === '$SYS.REQ.USER.INFO') return info(cluster, up, asker);
  if (subject === '$JS.API.META.LEADER.STEPDOWN') return metaStepDown(cluster, emit);
  const api = /^([^.$]+)\.\$JS\.API\.(.+)$/.exec(subject);
  if (api?.[1] !== undefined && api[2] !== undefined && cluster.imports.has(api[1])) {
    return accountApi(cluster, api[1], api[2], body);
  }
  return noRespondersResponse;
}

/** Changes the meta leader, as after a crash or a step-down. */
export function electMetaLeader(
  cluster: ScriptedCluster,
  leader: string | null,
  emit: (event: ScriptedEvent) => void,
): void {
  cluster.metaLeader = leader;
  if (leader === null || isOld(cluster, 10)) return;
  emit({
    subject: '$JS.EVENT.ADVISORY.DOMAIN.LEADER_ELECTED',
    json: {
      ...advisory(cluster, 'domain_leader_elected'),
      leader: cluster.nodes.get(leader)?.peer,
      replicas: cluster.metaMembers.map((name) => ({ name, current: true, peer: cluster.nodes.get(name)?.peer })),
      cluster: cluster.name,
    },
  });
}

/** Changes a stream's leader and publishes the advisory. */
export function electStreamLeader(
  cluster: ScriptedCluster,
  key: string,
  leader: string,
  emit: (event: ScriptedEvent) => void,
): void {
  const stream = cluster.streams.get(key);
  if (!stream) throw new Error(`no stream ${key}`);
  stream.leader = leader;
  stream.leaderSince = cluster.now();
  emit({
    subject: `$JS.EVENT.ADVISORY.STREAM.LEADER_ELECTED.${stream.name}`,
    json: {
      ...advisory(cluster, 'stream_leader_elected'),
      account: stream.account,
      stream: stream.name,
      leader,
      replicas: stream.copies.map((name) => ({ name, current: true, peer: cluster.nodes.get(name)?.peer })),
    },
  });
}

function pinged(cluster: ScriptedCluster, up: readonly ScriptedNode[], what: string, body: string): ScriptedResponse {
  switch (what) {
    case 'IDZ':
      return isOld(cluster, 10) ? noRespondersResponse : each(up, idz);
    case 'STATSZ':
      return each(up, (node) => statsz(cluster, node));
    case 'JSZ':
      return each(up, (node) => jsz(cluster, node, options(body)));
    case 'VARZ':
      return each(up, (node) => varz(cluster, node));
    case 'HEALTHZ':
      return each(up, (node) => healthz(cluster, node));
    case 'ROUTEZ':
      return each(up, (node) => routez(cluster, node));
    case 'GATEWAYZ':
      return each(up, (node) => gatewayz(cluster, node));
    case 'LEAFZ':
      return each(up, (node) => leafz(cluster, node));
    case 'RAFTZ':
      return isOld(cluster, 10) ? noRespondersResponse : each(up, (node) => raftz(cluster, node, body));
    case 'ACCOUNTZ':
      return each(up, (node) => accountz(cluster, node));
    default:
      return noRespondersResponse;
  }
}

function info(cluster: ScriptedCluster, up: readonly ScriptedNode[], asker: ScriptedRequester): ScriptedResponse {
  const own = up.find(({ id }) => id === asker.server);
  if (!own || isOld(cluster, 10)) return noRespondersResponse;
  return { kind: 'replies', replies: [{ server: null, json: userInfo(cluster, own, asker.user, asker.account) }] };
}

/** Without a leader the request gets no response, not even an error. */
function metaStepDown(cluster: ScriptedCluster, emit: (event: ScriptedEvent) => void): ScriptedResponse {
  if (cluster.metaLeader === null || !cluster.nodes.get(cluster.metaLeader)?.up) {
    return { kind: 'replies', replies: [] };
  }
  const successor = nextLeader(cluster, cluster.metaMembers, cluster.metaLeader);
  if (successor !== null) electMetaLeader(cluster, successor, emit);
  return api('meta_leader_stepdown', { success: true });
}

/** The account knows all its streams, including those on dead servers. */
function accountApi(cluster: ScriptedCluster, account: string, what: string, body: string): ScriptedResponse {
  const streams = [...cluster.streams.values()]
    .filter((stream) => stream.account === account)
    .sort((a, b) => (a.name < b.name ? -1 : 1));
  const [, call = '', asked = '', name = ''] =
    /^(STREAM\.INFO|STREAM\.MSG\.GET|CONSUMER\.INFO|CONSUMER\.LIST|CONSUMER\.NAMES)\.([^.]+)\.?([^.]*)$/.exec(what) ??
    [];
  const stream = cluster.streams.get(streamId(account, asked));
  if (call !== '' && !stream)
    return api('stream_info', { error: { code: 404, err_code: 10059, description: 'stream not found' } });
  if (stream && call === 'CONSUMER.NAMES')
    return api('consumer_names', page('consumers', stream.consumers, 1024, body));
  if (stream?.offline !== undefined) {
    const [code, what] = call === 'STREAM.INFO' ? [10194, 'stream'] : [10195, 'consumer'];
    return api('info', { error: { code: 500, err_code: code, description: `${what} is offline: ${stream.offline}` } });
  }
  if (stream && call === 'STREAM.INFO') return api('stream_info', streamInfo(stream, body, cluster.now()));
  if (stream && call === 'STREAM.MSG.GET') return api('stream_msg_get', message(stream, body));
  if (stream && call === 'CONSUMER.INFO') return api('consumer_info', consumerInfo(cluster, stream, name));
  if (stream && call === 'CONSUMER.LIST') {
    const consumers = stream.consumers.map((one) => consumerInfo(cluster, stream, one));
    return api('consumer_list', page('consumers', consumers, 256, body));
  }
  if (what.startsWith('STREAM.PURGE.')) return api('stream_purge', { success: true, purged: 0 });
  const type = { INFO: 'account_info', 'STREAM.NAMES': 'stream_names', 'STREAM.LIST': 'stream_list' }[what];
  if (type === undefined) return { kind: 'replies', replies: [] };
  if (cluster.metaLeader === null) {
    const error = { code: 503, err_code: 10008, description: 'JetStream system temporarily unavailable' };
    return api(type, { error });
  }
  if (what === 'INFO')
    return api(type, {
      memory: 0,
      storage: 0,
      streams: streams.length,
      consumers: 0,
      limits: { ...withoutLimits, ...cluster.limits },
    });
  return what === 'STREAM.NAMES'
    ? api(
        type,
        page(
          'streams',
          streams.map((one) => one.name),
          1024,
          body,
        ),
      )
    : api(
        type,
        page(
          'streams',
          streams.map((one) => streamInfo(one, '', cluster.now())),
          256,
          body,
        ),
      );
}

const withoutLimits = {
  max_memory: -1,
  max_storage: -1,
  max_streams: -1,
  max_consumers: -1,
  max_ack_pending: -1,
  memory_max_stream_bytes: -1,
  storage_max_stream_bytes: -1,
  max_bytes_required: false,
};

/** One page of a list. An empty page is `null`. */
function page(field: string, all: readonly unknown[], limit: number, body: string) {
  const offset = offsetOf(body);
  const items = all.slice(offset, offset + limit);
  return { total: all.length, offset, limit, [field]: items.length > 0 ? items : null };
}

function api(type: string, fields: object): ScriptedResponse {
  return {
    kind: 'replies',
    replies: [{ server: null, json: { type: `io.nats.jetstream.api.v1.${type}_response`, ...fields } }],
  };
}

let advisories = 0;

function advisory(cluster: ScriptedCluster, type: string) {
  advisories += 1;
  const id = `advisory-${advisories}`;
  return { type: `io.nats.jetstream.advisory.v1.${type}`, id, timestamp: time(cluster.now()) };
}

function each(nodes: readonly ScriptedNode[], make: (node: ScriptedNode) => unknown): ScriptedResponse {
  return { kind: 'replies', replies: nodes.map((node) => ({ server: node.name, json: make(node) })) };
}

function options(body: string): ScriptedJszOptions {
  return body === '' ? {} : (JSON.parse(body) as ScriptedJszOptions);
}

function offsetOf(body: string): number {
  const parsed: unknown = body === '' ? {} : JSON.parse(body);
  return typeof parsed === 'object' && parsed !== null && 'offset' in parsed ? Number(parsed.offset) : 0;
}

function isOld(cluster: ScriptedCluster, minor: number): boolean {
  return Number(cluster.version.split('.')[1]) < minor;
}
