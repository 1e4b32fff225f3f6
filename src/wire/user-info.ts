import { accountId } from '#domain/base/ids.ts';
import {
  redactedUser,
  type SubjectPermissions,
  type UserInfoReply,
  type UserPermissions,
} from '#domain/replies/servers.ts';
import { isUserName } from './authorized-user.ts';
import { field, fields, list, named, nanoseconds, optional, rows, text, textOrNull, type Decoder } from './decode.ts';
import { refusable } from './family.ts';
import { serverInfo } from './server.ts';

/**
 * `$SYS.REQ.USER.INFO`, 2.10+. Up to 2.9 it gets no response.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L76
 */
export const userInfoReply = refusable<UserInfoReply>('USER.INFO', (reply) => {
  const server = optional(reply, 'server', serverInfo, null);
  return field(reply, 'data', (value) => {
    const data = fields(value);
    return {
      server,
      user: field(data, 'user', text),
      account: field(data, 'account', named(accountId)),
      accountName: optional(data, 'account_name', textOrNull, null),
      userName: optional(data, 'user_name', textOrNull, null),
      permissions: optional(data, 'permissions', permissions, null),
      // 0 means "never", and Go omits it.
      expiresIn: optional(data, 'expires', nanoseconds, 0) || null,
    };
  });
});

/** For a client that sent a token, which older servers report as its user. `version`: of the connected server. */
export function withoutToken(reply: UserInfoReply, version: string): UserInfoReply {
  return isUserName(reply.user, reply.account, version) ? reply : { ...reply, user: redactedUser };
}

const everything: SubjectPermissions = { allow: null, deny: [] };

const permissions: Decoder<UserPermissions> = (value) => {
  const both = fields(value);
  return {
    publish: optional(both, 'publish', subjectPermissions, everything),
    subscribe: optional(both, 'subscribe', subjectPermissions, everything),
  };
};

function subjectPermissions(value: unknown): SubjectPermissions {
  const one = fields(value);
  return { allow: optional(one, 'allow', list(text), null), deny: rows(one, 'deny', text) };
}
