import type { ScriptedCluster, ScriptedNode } from './cluster.ts';
import { matches } from './match.ts';
import { serverInfo, time } from './replies.ts';

/** VARZ of one server. */
export function varz(cluster: ScriptedCluster, node: ScriptedNode) {
  return {
    server: serverInfo(cluster, node),
    data: {
      start: time(node.started),
      max_payload: 1_048_576,
      config_load_time: time(node.loaded ?? node.started),
      config_digest: 'sha256:same',
      system_account: cluster.systemAccount,
    },
  };
}

/** HEALTHZ of one server, with details. */
export function healthz(cluster: ScriptedCluster, node: ScriptedNode) {
  const { unwell = [] } = node;
  const data = unwell.length === 0 ? { status: 'ok', status_code: 200 } : { status: 'error', status_code: 503 };
  return { server: serverInfo(cluster, node), data: { ...data, errors: unwell } };
}

interface ConnzOptions {
  readonly cid?: number;
  readonly acc?: string;
  readonly filter_subject?: string;
  readonly state?: number;
  readonly sort?: string;
  readonly limit?: number;
}

/** The first page of one server's CONNZ. */
export function connz(cluster: ScriptedCluster, node: ScriptedNode, body: string) {
  const options = (body === '' ? {} : JSON.parse(body)) as ConnzOptions;
  const { cid, acc, filter_subject: subject, state, sort, limit = 1024 } = options;
  const clients = (node.clients ?? []).filter(
    (client) =>
      (client.reason !== undefined) === (state === 1) &&
      (cid === undefined || cid === client.cid) &&
      (acc === undefined || acc === client.account) &&
      (subject === undefined || client.subjects?.some((one) => matches(one, subject) || matches(subject, one))),
  );
  if (sort === 'pending') clients.sort((a, b) => (b.pending ?? 0) - (a.pending ?? 0));
  const connections = clients.slice(0, limit).map(({ cid, started, account, subjects, reason, pending, more }) => ({
    ...{ cid, kind: 'Client', start: time(started), account, subscriptions: subjects?.length, pending_bytes: pending },
    ...(reason === undefined ? {} : { reason, stop: time(started + 1000) }),
    ...more,
  }));
  return { server: serverInfo(cluster, node), data: { total: clients.length, connections } };
}

/** STATZ of one server, for all accounts. Each connection has sent ten messages and received twenty. */
export function accountStatz(cluster: ScriptedCluster, node: ScriptedNode) {
  const accounts = ['$G', cluster.systemAccount, ...cluster.accounts].map((acc) => {
    const conns = node.clients?.filter(({ account, reason }) => account === acc && reason === undefined).length ?? 0;
    const [received, sent] = [10, 20].map((each) => ({ msgs: conns * each, bytes: conns * each * 100 }));
    return { acc, conns, leafnodes: 0, num_subscriptions: conns, received, sent, slow_consumers: 0 };
  });
  return { server: serverInfo(cluster, node), data: { account_statz: accounts } };
}
