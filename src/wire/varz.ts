import { accountId, clusterName } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import type { VarzReply } from '#domain/replies/servers.ts';
import {
  counter,
  entries,
  field,
  fields,
  flag,
  limit,
  nameOrNull,
  nanoseconds,
  optional,
  rows,
  size,
  text,
  textOrNull,
  time,
  timeOrNull,
  type Decoder,
  type ReplyFields,
} from './decode.ts';
import { systemFamily } from './family.ts';
import { metaFacts } from './raft.ts';

/** `$SYS.REQ.SERVER.*.VARZ`. */
export const varzReply = systemFamily<VarzReply>('VARZ', (data, server) => {
  const jetstream = optional(data, 'jetstream', fields, {});
  const config = optional(jetstream, 'config', fields, {});
  const remotes = rows(optional(data, 'leaf', fields, {}), 'remotes', leafRemote);
  const gateway = optional(data, 'gateway', fields, {});
  // One list usually serves all clusters, and a server skips its own.
  const gateways = rows(gateway, 'gateways', (one) => clusterName(optional(fields(one), 'name', text, ''))).filter(
    (name) => name !== optional(gateway, 'name', text, ''),
  );
  const syncInterval = optional(config, 'sync_always', flag, false)
    ? 'always'
    : optional(config, 'sync_interval', nanoseconds, null);
  return {
    server,
    started: field(data, 'start', time),
    configLoaded: optional(data, 'config_load_time', timeOrNull, null),
    configDigest: optional(data, 'config_digest', textOrNull, null),
    maxPayload: field(data, 'max_payload', limit),
    maxConnections: optional(data, 'max_connections', limit, 'unlimited'),
    connections: optional(data, 'connections', size, 0),
    slowConsumers: optional(data, 'slow_consumers', counter, 0),
    cores: optional(data, 'cores', size, 0),
    maxProcs: optional(data, 'gomaxprocs', size, null),
    memoryLimit: optional(data, 'gomemlimit', counter, null),
    systemAccount: optional(data, 'system_account', nameOrNull(accountId), null),
    meta: optional(jetstream, 'meta', metaFacts, null),
    ...(remotes.length > 0 && { remotes }),
    ...(gateways.length > 0 && { gateways }),
    totalConnections: optional(data, 'total_connections', counter, 0),
    slowLinks: optional(data, 'slow_consumer_stats', slowLinks, null),
    stalledClients: optional(data, 'stalled_clients', counter, null),
    diskWait: optional(optional(data, 'disk_io_wait_stats', fields, {}), 'wait_time', nanoseconds, null),
    certificates: certificates(data),
    requiresAuth: optional(data, 'auth_required', flag, false),
    listeners: openListeners(data),
    expiringOperators: rows(data, 'trusted_operators_claim', operator).filter(({ expires }) => expires > 0),
    syncInterval,
    settings: new Map([
      ['max_payload', String(field(data, 'max_payload', limit))],
      ['system_account', optional(data, 'system_account', text, '')],
      ['sync_interval', typeof syncInterval === 'number' ? `${syncInterval / 1000}s` : (syncInterval ?? '')],
      ['unique_tag', optional(config, 'unique_tag', text, '')],
      ['strict', String(optional(config, 'strict', flag, false))],
      ...optional(jetstream, 'limits', block('limits'), []),
      ...optional(data, 'feature_flags', block('feature_flags'), []),
    ]),
  };
});

function leafRemote(value: unknown): NonNullable<VarzReply['remotes']>[number] {
  const remote = fields(value);
  return {
    account: accountId(optional(remote, 'local_account', textOrNull, null) ?? '$G'),
    addresses: rows(remote, 'urls', text),
  };
}

function slowLinks(value: unknown): VarzReply['slowLinks'] {
  const of = (kind: string) => optional(fields(value), kind, counter, 0);
  return { routes: of('routes'), gateways: of('gateways'), leafs: of('leafs') };
}

function operator(value: unknown): VarzReply['expiringOperators'][number] {
  const claims = fields(value);
  return {
    name: optional(claims, 'name', textOrNull, null) ?? optional(claims, 'sub', text, ''),
    expires: serverMs(Number(optional(claims, 'exp', counter, 0)) * 1000),
  };
}

/** The key in the reply, by the name of the block. */
const listeners = { cluster: 'cluster', gateway: 'gateway', leafnodes: 'leaf', mqtt: 'mqtt', websocket: 'websocket' };

function listenerBlocks(data: ReplyFields): readonly (readonly [string, ReplyFields])[] {
  return Object.entries(listeners).map(([name, key]) => [name, optional(data, key, fields, {})]);
}

function certificates(data: ReplyFields): VarzReply['certificates'] {
  return [['tls', data] as const, ...listenerBlocks(data)].flatMap(([name, listener]) => {
    const notAfter = optional(listener, 'tls_cert_not_after', timeOrNull, null);
    return notAfter === null ? [] : [{ block: name, notAfter }];
  });
}

function openListeners(data: ReplyFields): VarzReply['listeners'] {
  const open = listenerBlocks(data).filter(([, listener]) => 'port' in listener || 'cluster_port' in listener);
  return [['client', data] as const, ...open].map(([name, listener]) => ({
    name,
    requiresTls: requiresTls(name, listener, certificates(data)),
    hasOtherSignIn: ['tls_verify', 'tls_map', 'jwt_cookie'].some((key) => listener[key]),
    hasNoAuthUser: Boolean(listener['no_auth_user']),
  }));
}

/** MQTT has no flag for it, so it shows only on servers that report their certificates. */
function requiresTls(name: string, listener: ReplyFields, loaded: VarzReply['certificates']): boolean | null {
  if (name === 'mqtt') return loaded.length === 0 ? null : loaded.some((one) => one.block === name);
  return name === 'websocket' ? listener['no_tls'] !== true : listener['tls_required'] === true;
}

/** The numbers and flags of a block of settings. */
function block(name: string): Decoder<readonly (readonly [string, string])[]> {
  return entries((key, value) => [
    `${name}.${text(key)}`,
    typeof value === 'number' || typeof value === 'boolean' ? String(value) : '',
  ]);
}
