import { accountId, defaultAccount } from '#domain/base/ids.ts';
import type { ConnectionFacts, ConnzReply } from '#domain/replies/servers.ts';
import { isUserName } from './authorized-user.ts';
import {
  counter,
  durationText,
  field,
  fields,
  nameOrNull,
  optional,
  rows,
  size,
  textOrNull,
  time,
  timeOrNull,
} from './decode.ts';
import { systemFamily } from './family.ts';

/** `$SYS.REQ.SERVER.*.CONNZ`, one page. */
export const connzReply = systemFamily<ConnzReply>('CONNZ', (data, server) => ({
  server,
  total: field(data, 'total', size),
  offset: optional(data, 'offset', size, 0),
  limit: optional(data, 'limit', size, 0),
  connections: rows(data, 'connections', (value) => connectionFacts(value, server.version)),
}));

function connectionFacts(value: unknown, version: string): ConnectionFacts {
  const connection = fields(value);
  const reason = optional(connection, 'reason', textOrNull, null);
  // A connection that never signed in is reported like one of the default account. Every client library names its language.
  const isStranger = reason !== null && (/^Authentication (Failure|Timeout)$/.test(reason) || !('lang' in connection));
  // https://github.com/nats-io/nats-server/blob/v2.15.3/server/monitor.go#L472
  const account = optional(connection, 'account', nameOrNull(accountId), isStranger ? null : defaultAccount);
  const user = optional(connection, 'authorized_user', textOrNull, null);
  const isUserWithheld = user !== null && !isUserName(user, account, version);
  return {
    cid: field(connection, 'cid', size),
    name: optional(connection, 'name', textOrNull, null),
    kind: optional(connection, 'kind', textOrNull, null),
    type: optional(connection, 'type', textOrNull, null),
    language: optional(connection, 'lang', textOrNull, null),
    version: optional(connection, 'version', textOrNull, null),
    ip: optional(connection, 'ip', textOrNull, null),
    port: optional(connection, 'port', size, null),
    account,
    user: isUserWithheld ? null : user,
    isUserWithheld,
    started: field(connection, 'start', time),
    lastActive: optional(connection, 'last_activity', timeOrNull, null),
    stopped: optional(connection, 'stop', timeOrNull, null),
    reason,
    rtt: optional(connection, 'rtt', durationText, null),
    pendingBytes: optional(connection, 'pending_bytes', counter, 0),
    inMessages: optional(connection, 'in_msgs', counter, 0),
    outMessages: optional(connection, 'out_msgs', counter, 0),
    inBytes: optional(connection, 'in_bytes', counter, 0),
    outBytes: optional(connection, 'out_bytes', counter, 0),
    subscriptions: optional(connection, 'subscriptions', size, 0),
    ...('subscriptions_list_detail' in connection && {
      subscribed: rows(connection, 'subscriptions_list_detail', subscription),
    }),
  };
}

function subscription(value: unknown) {
  const read = (name: string) => optional(fields(value), name, textOrNull, null);
  return { subject: read('subject'), group: read('qgroup') };
}
