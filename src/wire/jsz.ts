import { accountId } from '#domain/base/ids.ts';
import type { AccountDetail, JszReply, JszTotals, ServerLimits } from '#domain/replies/jsz.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import {
  counter,
  field,
  fields,
  flag,
  limit,
  list,
  named,
  nameOrNull,
  optional,
  rows,
  size,
  text,
  type ReplyFields,
} from './decode.ts';
import { systemFamily, tenantFamily } from './family.ts';
import { metaFacts } from './raft.ts';
import { streamDetail } from './stream.ts';

/** `$SYS.REQ.SERVER.*.JSZ`, with and without details. */
export const jszReply = systemFamily<JszReply>('JSZ', (data, server) => ({
  server,
  totals: totals(data),
  meta: optional(data, 'meta_cluster', metaFacts, null),
  accounts: rows(data, 'account_details', accountDetail),
}));

/** One account on one server, plus the responding server: an `accountPlacement`. */
export interface AccountJszReply {
  readonly server: ServerInfo;
  readonly account: AccountDetail;
}

/** `$SYS.REQ.ACCOUNT.<acc>.JSZ`: the account itself is the data. */
export const accountJszReply = systemFamily<AccountJszReply>('ACCOUNT.JSZ', (data, server) => ({
  server,
  account: accountDetail(data),
}));

/** The same for a tenant. */
export const tenantJszReply = tenantFamily('ACCOUNT.JSZ', accountDetail);

/** The server's totals. Fields that a server without JetStream omits become 0. */
function totals(data: ReplyFields): JszTotals {
  const config = optional(data, 'config', fields, {});
  const api = optional(data, 'api', fields, {});
  const limits = optional(data, 'limits', fields, {});
  return {
    disabled: optional(data, 'disabled', flag, false),
    maxMemory: optional(config, 'max_memory', limit, 0),
    maxStorage: optional(config, 'max_storage', limit, 0),
    memory: optional(data, 'memory', counter, 0),
    storage: optional(data, 'storage', counter, 0),
    reservedMemory: optional(data, 'reserved_memory', limit, 0),
    reservedStorage: optional(data, 'reserved_storage', limit, 0),
    haAssets: optional(data, 'ha_assets', size, 0),
    apiTotal: optional(api, 'total', counter, 0),
    apiErrors: optional(api, 'errors', counter, 0),
    streams: optional(data, 'streams', size, 0),
    consumers: optional(data, 'consumers', size, 0),
    messages: optional(data, 'messages', counter, 0),
    bytes: optional(data, 'bytes', counter, 0),
    uniqueTag: optional(config, 'unique_tag', text, '') || null,
    maxHaAssets: optional(limits, 'max_ha_assets', size, 0) || null,
    limits: optional(data, 'limits', serverLimits, null),
  };
}

function serverLimits(value: unknown): ServerLimits {
  const limits = fields(value);
  return {
    duplicateWindow: optional(limits, 'max_duplicate_window', counter, 0),
    maxAckPending: optional(limits, 'max_ack_pending', counter, 0),
    maxRequestBatch: optional(limits, 'max_request_batch', counter, 0),
    maxConsumers: optional(limits, 'default_max_consumers', limit, 0),
  };
}

function accountDetail(value: unknown): AccountDetail {
  const account = fields(value);
  const friendly = field(account, 'name', text);
  return {
    id: optional(account, 'id', nameOrNull(accountId), null) ?? field(account, 'name', named(accountId)),
    name: friendly,
    memory: optional(account, 'memory', counter, 0),
    storage: optional(account, 'storage', counter, 0),
    reservedMemory: optional(account, 'reserved_memory', limit, 0),
    reservedStorage: optional(account, 'reserved_storage', limit, 0),
    streams: optional(account, 'stream_detail', list(streamDetail), []),
  };
}
