import type { ScriptedCluster, ScriptedNode } from './cluster';
import { serverInfo, time } from './replies';

/** VARZ of one server. */
export function varz(cluster: ScriptedCluster, node: ScriptedNode) {
  return {
    server: serverInfo(cluster, node),
    data: {
      start: time(node.started),
      max_payload: 1_048_576,
      config_load_time: time(node.loaded ?? node.started),
      config_digest: 'sha256:same',
    },
  };
}

/** HEALTHZ of one server, with details. */
export function healthz(cluster: ScriptedCluster, node: ScriptedNode) {
  const { unwell = [] } = node;
  const data = unwell.length === 0 ? { status: 'ok', status_code: 200 } : { status: 'error', status_code: 503 };
  return { server: serverInfo(cluster, node), data: { ...data, errors: unwell } };
}

/** CONNZ of one server, limited to one connection if `cid` is given. */
export function connz(cluster: ScriptedCluster, node: ScriptedNode, body: string) {
  const { cid } = (body === '' ? {} : JSON.parse(body)) as { readonly cid?: number };
  const clients = [...(node.clients ?? [])].filter(([known]) => cid === undefined || cid === known);
  return {
    server: serverInfo(cluster, node),
    data: {
      total: clients.length,
      connections: clients.map(([known, start]) => ({ cid: known, kind: 'Client', start: time(start) })),
    },
  };
}
