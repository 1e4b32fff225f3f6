import { scopes } from '#domain/session/access/scopes.ts';
import { inboxOf, tenantUsers, type AddedUser } from './tenant-users.ts';

/** Users without permissions: of the system account, and of the tenant's account. */
export const unrestricted = ['admin', 'orders'] as const;

/** `observer` is in MON, `steward` in the system account, and `operator` and the tenant's users in ORDERS. */
export const users = [...unrestricted, 'observer', 'steward', 'operator', ...scopes, 'all'] as const;
export type User = (typeof users)[number];

const monitoring = ['VARZ', 'JSZ', 'STATSZ', 'HEALTHZ', 'ROUTEZ', 'ACCOUNTZ', 'IDZ'];

export const addedUsers: readonly AddedUser[] = [
  // An administrator with fewer buttons.
  {
    account: '$SYS',
    name: 'steward',
    publish: [
      ...monitoring.map((what) => `$SYS.REQ.SERVER.*.${what}`),
      ...['$SYS.REQ.ACCOUNT.*.JSZ', '$SYS.REQ.ACCOUNT.PING.STATZ', '$SYS.REQ.USER.INFO'],
      ...['$JS.API.META.LEADER.STEPDOWN', '$JS.API.SERVER.REMOVE'],
    ],
    subscribe: [`${inboxOf('steward')}.>`, '$SYS.SERVER.*.STATSZ', '$JS.EVENT.ADVISORY.DOMAIN.LEADER_ELECTED'],
  },
  // Looks after the leaders and peers of an account's streams.
  {
    account: 'ORDERS',
    name: 'operator',
    publish: [
      ...['INFO', 'STREAM.INFO.*', 'STREAM.LIST', 'STREAM.NAMES', 'CONSUMER.INFO.*.*', 'CONSUMER.LIST.*'],
      ...['STREAM.LEADER.STEPDOWN.*', 'CONSUMER.LEADER.STEPDOWN.*.*', 'STREAM.PEER.REMOVE.*'],
    ].map((what) => `$JS.API.${what}`),
    subscribe: [`${inboxOf('operator')}.>`],
  },
  ...tenantUsers,
];

/** One request. Users that are not listed are denied it, or get nothing if they are unrestricted. */
export interface RequestRow {
  /** `<id>` stands for the ID of n1. */
  readonly subject: string;
  /** `<cid>` stands for a client of APP on n1. */
  readonly body?: object;
  readonly served: readonly User[];
  /** Their permissions let it pass, but their account has no way to the responder. */
  readonly unserved?: readonly User[];
  /** Served, it changes the cluster's state. */
  readonly changes?: true;
  /** What the users who are served send instead, to keep the cluster whole, and the error that proves it arrived. */
  readonly control?: { readonly body: object; readonly errorCode: number };
  /** Every server responds. */
  readonly all?: true;
}

const tenants: readonly User[] = ['orders', ...scopes, 'all'];
const readers: readonly User[] = [...tenants, 'operator'];
const cluster: readonly User[] = ['admin', 'steward', 'observer'];
const having = (...granted: readonly User[]): readonly User[] => ['orders', 'all', ...granted];

const streams = { streams: true };
const consumerOf = (name: string, description: string) => ({
  stream_name: 'S',
  config: { durable_name: name, ack_policy: 'explicit', description },
});
const api = (what: string, served: readonly User[], rest: Partial<RequestRow> = {}): RequestRow => ({
  subject: `$JS.API.${what}`,
  served,
  ...rest,
});
const change = (what: string, served: readonly User[], body?: object) =>
  api(what, served, { changes: true, ...(body && { body }) });
const onServer = (what: string, rest: Partial<RequestRow> = {}): RequestRow => ({
  subject: `$SYS.REQ.SERVER.<id>.${what}`,
  served: ['admin'],
  unserved: ['observer'],
  ...rest,
});

/** ORDERS has the streams S (R1, consumer C), R3 (consumer C) and KV_K. APP has FOREIGN. */
export const requestRows: readonly RequestRow[] = [
  // The cluster.
  ...monitoring.map((what) => ({ subject: `$SYS.REQ.SERVER.PING.${what}`, served: cluster })),
  { subject: '$SYS.REQ.SERVER.<id>.JSZ', body: streams, served: cluster },
  ...['CONNZ', 'SUBSZ', 'EXPVARZ'].map((what) => onServer(what)),
  { subject: '$SYS.REQ.USER.INFO', served: [...cluster, ...tenants] },

  // One account, also with options that name the other.
  { subject: '$SYS.REQ.ACCOUNT.ORDERS.JSZ', body: streams, served: [...cluster, ...tenants], all: true },
  {
    subject: '$SYS.REQ.ACCOUNT.ORDERS.JSZ',
    body: { ...streams, accounts: true, account: 'APP' },
    served: [...cluster, ...tenants],
    all: true,
  },
  { subject: '$SYS.REQ.ACCOUNT.APP.JSZ', body: streams, served: cluster, all: true },
  ...['CONNZ', 'SUBSZ', 'INFO'].map((what) => ({
    subject: `$SYS.REQ.ACCOUNT.APP.${what}`,
    served: ['admin'] as const,
  })),
  {
    subject: '$SYS.REQ.ACCOUNT.PING.STATZ',
    body: { accounts: ['APP'], include_unused: true },
    served: [...cluster, ...tenants],
    all: true,
  },
  {
    subject: '$SYS.REQ.SERVER.PING.CONNZ',
    body: { auth: true, acc: 'APP' },
    served: ['admin', 'observer', 'orders'],
    all: true,
  },
  { subject: '$SYS.REQ.ACCOUNT.PING.CONNZ', body: { auth: true, acc: 'APP' }, served: having('admin'), all: true },
  { subject: 'APP.$JS.API.STREAM.LIST', served: ['admin'] },
  { subject: 'APP.$JS.API.STREAM.MSG.GET.FOREIGN', body: { seq: 1 }, served: ['admin'] },
  api('STREAM.INFO.FOREIGN', [], { unserved: readers }),
  api('STREAM.MSG.GET.FOREIGN', [], { body: { seq: 1 }, unserved: having('messages') }),

  // The tenant's streams and messages.
  ...['INFO', 'STREAM.NAMES', 'STREAM.LIST', 'STREAM.INFO.S', 'CONSUMER.LIST.S', 'CONSUMER.INFO.S.C'].map((what) =>
    api(what, readers),
  ),
  api('STREAM.MSG.GET.S', having('messages'), { body: { seq: 1 } }),
  api('DIRECT.GET.S', having('messages'), { body: { seq: 1 } }),
  api('STREAM.SNAPSHOT.S', having('messages'), { body: { deliver_subject: 'backup' } }),
  change('CONSUMER.CREATE.S', having('messages'), { stream_name: 'S', config: { inactive_threshold: 6e11 } }),
  change('CONSUMER.MSG.NEXT.S.C', having('publish'), { batch: 1 }),
  { subject: 'orders.new', body: {}, served: having('publish', 'request'), changes: true },
  { subject: '$KV.K.key', body: {}, served: having('publish'), changes: true },

  // Actions in the tenant's account.
  change('STREAM.CREATE.NEW', having('stream-create'), { name: 'NEW' }),
  change('CONSUMER.CREATE.S.NEW', having('stream-create', 'stream-edit'), consumerOf('NEW', '')),
  change('STREAM.UPDATE.S', having('stream-edit'), { name: 'S', subjects: ['orders.>'], description: 'edited' }),
  change('STREAM.PURGE.S', having('stream-delete')),
  change('STREAM.MSG.DELETE.S', having('stream-delete'), { seq: 1, no_erase: true }),
  change('CONSUMER.DELETE.S.C', having('stream-delete')),
  change('STREAM.DELETE.S', having('stream-delete')),
  api('STREAM.LEADER.STEPDOWN.R3', having('stepdown', 'operator')),
  api('CONSUMER.LEADER.STEPDOWN.R3.C', having('stepdown', 'operator')),
  api('STREAM.PEER.REMOVE.R3', having('peer-remove', 'operator'), {
    body: { peer: 'n3' },
    control: { body: { peer: 'nobody' }, errorCode: 10_040 },
  }),

  // Actions on the cluster and on the other account.
  api('SERVER.REMOVE', ['admin', 'steward'], {
    body: { peer: 'n3' },
    control: { body: { peer: 'nobody' }, errorCode: 10_044 },
  }),
  api('ACCOUNT.STREAM.MOVE.APP.FOREIGN', ['admin'], {
    body: { server: 'n1' },
    control: { body: { server: 'nobody' }, errorCode: 10_044 },
  }),
  api('STREAM.DELETE.FOREIGN', [], { unserved: having('stream-delete') }),
  { subject: 'APP.$JS.API.STREAM.PURGE.FOREIGN', served: ['admin'], changes: true },
  onServer('LDM', { body: { cid: '<cid>' } }),
  onServer('KICK', { body: { cid: '<cid>' }, changes: true }),
  onServer('RELOAD', { changes: true }),
  change('ACCOUNT.PURGE.APP', ['admin']),
  api('META.LEADER.STEPDOWN', ['admin', 'steward']),
];

/** Who may subscribe, besides the unrestricted users. */
export const subscriptionRows: readonly (readonly [subject: string, allowed: readonly User[]])[] = [
  ['>', []],
  ['orders.>', []],
  ['stock.>', ['subscribe', 'all']],
  ['$KV.>', []],
  ['_INBOX.>', []],
  ['*.someone', []],
  [`${inboxOf('messages')}.>`, ['messages']],
  [`${inboxOf('steward')}.>`, ['steward']],
  ['$JS.API.>', []],
  ['$SYS.>', []],
  ['$SYS.ACCOUNT.*.CONNECT', []],
  ['$NRG.>', []],
  ['$JSC.>', []],
  ['APP.$JS.EVENT.ADVISORY.>', []],
  ['$SYS.SERVER.*.STATSZ', ['observer', 'steward']],
  ['$JS.EVENT.ADVISORY.DOMAIN.LEADER_ELECTED', ['observer', 'steward', ...tenants]],
  ['$JS.EVENT.ADVISORY.API', tenants],
];
