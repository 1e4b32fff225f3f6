import { accountId, type AccountId } from '#domain/base/ids.ts';
import { userClaims, type UserClaims } from '#domain/session/access/user-keys.ts';
import { field, fields, nameOrNull, optional, rows, size, textOrNull } from './decode.ts';
import { systemFamily } from './family.ts';
import { body } from './requests.ts';

export interface ConnectedUser {
  readonly cid: number;
  readonly account: AccountId | null;
  /** `null`: it has no JWT, or the server withholds it. */
  readonly claims: UserClaims | null;
}

/** One page of `CONNZ` with `auth`. Only the claims are taken from a JWT, which may be a bearer token. */
export const connectedUsersReply = systemFamily<{ readonly total: number; readonly users: readonly ConnectedUser[] }>(
  'CONNZ',
  (data) => ({ total: field(data, 'total', size), users: rows(data, 'connections', connectedUser) }),
);

function connectedUser(value: unknown): ConnectedUser {
  const connection = fields(value);
  const jwt = connection['jwt'];
  return {
    cid: field(connection, 'cid', size),
    account: optional(connection, 'account', nameOrNull(accountId), null),
    claims: typeof jwt === 'string' ? userClaims(jwt) : null,
  };
}

/** https://github.com/nats-io/nats-server/blob/v2.14.5/server/auth_callout.go#L30 */
const calloutSubject = '$SYS.REQ.USER.AUTH';

export const calloutSubscribersBody = body({ subscriptions: true, test: calloutSubject });

/** `SUBSZ` for that body: whether the server has an auth callout service. A client that listens to `>` is none. */
export const hasCalloutServiceReply = systemFamily<boolean>('SUBSZ', (data) =>
  rows(data, 'subscriptions_list', (value) => optional(fields(value), 'subject', textOrNull, null)).some(
    (subject) => subject?.startsWith('$SYS.REQ.USER.') === true,
  ),
);
