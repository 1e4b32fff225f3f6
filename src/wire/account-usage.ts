import type { Limit } from '#domain/base/count.ts';
import { accountId, domainName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type {
  AccountClaims,
  AccountInfoReply,
  AccountJetStream,
  AccountStatz,
  PerAccountReply,
  TierInfo,
  TierLimits,
} from '#domain/replies/accounts.ts';
import {
  counter,
  entries,
  field,
  fields,
  limit,
  named,
  nameOrNull,
  optional,
  rows,
  size,
  text,
  textOrNull,
  type ReplyFields,
} from './decode.ts';
import { apiFamily, systemFamily, tenantFamily } from './family.ts';

/** `$SYS.REQ.ACCOUNT.PING.STATZ` */
export const statzReply = systemFamily<PerAccountReply<AccountStatz>>('STATZ', (data, server) => ({
  server,
  accounts: rows(data, 'account_statz', accountStatz),
}));

function accountStatz(value: unknown): AccountStatz {
  const account = fields(value);
  const [received, sent] = [field(account, 'received', fields), field(account, 'sent', fields)];
  return {
    id: field(account, 'acc', named(accountId)),
    name: optional(account, 'name', textOrNull, null),
    connections: field(account, 'conns', size),
    leafNodes: field(account, 'leafnodes', size),
    subscriptions: optional(account, 'num_subscriptions', size, null),
    slowConsumers: field(account, 'slow_consumers', counter),
    inMessages: field(received, 'msgs', counter),
    outMessages: field(sent, 'msgs', counter),
    inBytes: field(received, 'bytes', counter),
    outBytes: field(sent, 'bytes', counter),
  };
}

/** The accounts of `$SYS.REQ.SERVER.*.JSZ`. */
export const jszAccountsReply = systemFamily<PerAccountReply<AccountJetStream>>('JSZ', (data, server) => ({
  server,
  accounts: rows(data, 'account_details', accountJetStream),
}));

/** `$SYS.REQ.ACCOUNT.<acc>.JSZ` for a tenant. */
export const jszOneAccountReply = tenantFamily('JSZ', accountJetStream);

function accountJetStream(value: unknown): AccountJetStream {
  const account = fields(value);
  // For an account, JSZ puts the limits into these two fields, and leaves both at 0 if the limits are tiered.
  const maxStorage = optional(account, 'reserved_storage', limit, 0);
  const maxMemory = optional(account, 'reserved_memory', limit, 0);
  const isTiered = maxStorage === 0 && maxMemory === 0;
  return {
    id: optional(account, 'id', nameOrNull(accountId), null) ?? field(account, 'name', named(accountId)),
    name: field(account, 'name', text),
    ...usageOf(account),
    maxStorage: isTiered ? null : maxStorage,
    maxMemory: isTiered ? null : maxMemory,
  };
}

/** `$JS.API.INFO` with usage and limits. */
export const accountInfoReply = apiFamily<AccountInfoReply>('INFO', (reply) => {
  const tiers = optional(reply, 'tiers', entries(tierInfo), []);
  return {
    domain: optional(reply, 'domain', nameOrNull(domainName), null) ?? domainName(''),
    tiers: tiers.length > 0 ? tiers : [tierInfo(null, reply)],
  };
});

/** `$JS.API.INFO` in place of the account's JSZ. The limits are left to its tiers. */
export const accountTotalsReply = apiFamily<Omit<AccountJetStream, 'id' | 'name'>>('INFO', (reply) => ({
  ...usageOf(reply),
  maxStorage: null,
  maxMemory: null,
}));

function usageOf(account: ReplyFields): Pick<AccountJetStream, 'storage' | 'memory' | 'apiRequests' | 'apiErrors'> {
  const api = optional(account, 'api', fields, {});
  return {
    storage: optional(account, 'storage', counter, 0),
    memory: optional(account, 'memory', counter, 0),
    apiRequests: optional(api, 'total', counter, 0),
    apiErrors: optional(api, 'errors', counter, 0),
  };
}

function tierInfo(tier: string | null, value: unknown): TierInfo {
  const usage = fields(value);
  const limits = field(usage, 'limits', fields);
  return {
    tier,
    storage: field(usage, 'storage', counter),
    memory: field(usage, 'memory', counter),
    reservedStorage: optional(usage, 'reserved_storage', counter, null),
    reservedMemory: optional(usage, 'reserved_memory', counter, null),
    streams: field(usage, 'streams', size),
    maxStorage: field(limits, 'max_storage', limit),
    maxMemory: field(limits, 'max_memory', limit),
    maxStreams: countLimit(limits, 'max_streams'),
    maxConsumers: countLimit(limits, 'max_consumers'),
  };
}

/** `$SYS.REQ.SERVER.*.ACCOUNTZ` for one account. `null`: it has no JWT. Only the limits and the expiry are taken from it. */
export const accountClaimsReply = systemFamily<AccountClaims | null>('ACCOUNTZ', (data) =>
  optional(field(data, 'account_detail', fields), 'decoded_jwt', accountClaims, null),
);

/** A JWT omits every limit of 0. */
function accountClaims(value: unknown): AccountClaims {
  const claims = fields(value);
  const limits = optional(field(claims, 'nats', fields), 'limits', fields, {});
  const expires = optional(claims, 'exp', size, 0);
  const untiered = claimedLimits(null, limits);
  const isTiered = untiered.maxStorage === 0 && untiered.maxMemory === 0;
  return {
    name: optional(claims, 'name', textOrNull, null),
    expires: expires === 0 ? 'never' : localMs(expires * 1000),
    maxConnections: optional(limits, 'conn', limit, 0),
    maxLeafNodes: optional(limits, 'leaf', limit, 0),
    tiers: isTiered ? optional(limits, 'tiered_limits', entries(claimedLimits), []) : [untiered],
  };
}

function claimedLimits(tier: string | null, value: unknown): TierLimits {
  const limits = fields(value);
  return {
    tier,
    maxStorage: optional(limits, 'disk_storage', limit, 0),
    maxMemory: optional(limits, 'mem_storage', limit, 0),
    maxStreams: countLimit(limits, 'streams'),
    maxConsumers: countLimit(limits, 'consumer'),
  };
}

/** For streams and consumers, unlike for bytes and connections, 0 also means no limit. */
function countLimit(limits: ReplyFields, name: string): Limit {
  return optional(limits, name, limit, 0) || 'unlimited';
}
