/**
 * The least permissions that a tenant's frame needs, for a NATS user of the tenant's own account. The account may
 * import `$SYS.REQ.ACCOUNT.<account>.JSZ` from the system account: see docs/embed/tenants.md.
 */

/**
 * What each scope lets the user publish to. Every user gets `read`. Whoever may create consumers can read messages
 * through them.
 */
const publishByScope = {
  read: [
    '$SYS.REQ.USER.INFO',
    '$SYS.REQ.ACCOUNT.PING.STATZ',
    '$JS.API.INFO',
    '$JS.API.STREAM.NAMES',
    '$JS.API.STREAM.LIST',
    '$JS.API.STREAM.INFO.*',
    '$JS.API.CONSUMER.NAMES.*',
    '$JS.API.CONSUMER.LIST.*',
    '$JS.API.CONSUMER.INFO.*.*',
  ],
  // Keys and objects are read through ephemeral consumers, with flow control.
  messages: [
    '$JS.API.STREAM.MSG.GET.*',
    '$JS.API.DIRECT.GET.>',
    '$JS.API.CONSUMER.CREATE.*',
    '$JS.API.CONSUMER.CREATE.*.*.$KV.>',
    '$JS.FC.>',
    '$JS.API.STREAM.SNAPSHOT.*',
    '$JS.SNAPSHOT.ACK.>',
  ],
  publish: ['$JS.API.CONSUMER.MSG.NEXT.*.*', '$JS.ACK.>', '$KV.>', '$O.>'],
  stepdown: ['$JS.API.STREAM.LEADER.STEPDOWN.*', '$JS.API.CONSUMER.LEADER.STEPDOWN.*.*'],
  'peer-remove': ['$JS.API.STREAM.PEER.REMOVE.*'],
  'stream-create': [
    '$JS.API.STREAM.CREATE.*',
    '$JS.API.STREAM.RESTORE.*',
    '$JS.SNAPSHOT.RESTORE.>',
    '$JS.API.CONSUMER.CREATE.*.*',
  ],
  'stream-edit': [
    '$JS.API.STREAM.UPDATE.*',
    '$JS.API.CONSUMER.CREATE.*.*',
    '$JS.API.CONSUMER.PAUSE.*.*',
    '$JS.API.CONSUMER.RESET.*.*',
    '$JS.API.CONSUMER.UNPIN.*.*',
  ],
  'stream-delete': [
    '$JS.API.STREAM.DELETE.*',
    '$JS.API.STREAM.PURGE.*',
    '$JS.API.STREAM.MSG.DELETE.*',
    '$JS.API.CONSUMER.DELETE.*.*',
  ],
};

export interface Tenant {
  /** Its public key in operator mode, otherwise its name. */
  account: string;
  /** Of this user alone, so that it cannot read the replies to others. */
  inboxPrefix: string;
  /** Unknown ones grant nothing. */
  scopes: readonly string[];
  /** To which the scopes `publish` and `request` may also publish, such as `orders.>`. */
  subjects?: readonly string[];
  /** Which the scope `subscribe` may watch. They must not cover any inbox. */
  watchedSubjects?: readonly string[];
  /** Off by default: older servers show other clients' tokens and bearer JWTs in `CONNZ`. */
  listsClients?: boolean;
}

/** @returns as in the `nats` claims of a user JWT */
export function tenantPermissions(tenant: Tenant): { pub: { allow: string[] }; sub: { allow: string[] } } {
  const { account, inboxPrefix, scopes, subjects = [], watchedSubjects = [], listsClients = false } = tenant;
  for (const token of [account, ...inboxPrefix.split('.')])
    if (!/^[^\s.*>]+$/.test(token))
      throw new Error('an account or an inbox prefix must not contain wildcards or spaces');
  const granted = Object.entries(publishByScope).filter(([scope]) => scope === 'read' || scopes.includes(scope));
  const publish = [
    `$SYS.REQ.ACCOUNT.${account}.JSZ`,
    ...granted.flatMap(([, allowed]) => allowed),
    ...(scopes.includes('publish') || scopes.includes('request') ? subjects : []),
    ...(listsClients ? ['$SYS.REQ.ACCOUNT.PING.CONNZ'] : []),
  ];
  const subscribe = [
    `${inboxPrefix}.>`,
    '$JS.EVENT.ADVISORY.>',
    ...(scopes.includes('subscribe') ? watchedSubjects : []),
  ];
  return { pub: { allow: [...new Set(publish)] }, sub: { allow: subscribe } };
}
