import type { AccountId } from '#domain/base/ids.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import type { UserInfoReply } from '#domain/replies/servers.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import { retryOnTimeout } from '#transport/retry-on-timeout.ts';
import { subject } from '#transport/subject.ts';
import type { Transport, TransportError } from '#transport/transport.ts';
import { accountzReply } from '#wire/accountz.ts';
import { varzReply } from '#wire/varz.ts';
import { requestOwnUser } from './own-user.ts';

/** One attempt only, because ACCOUNTZ may have timed out twice already (ms). */
const varzDeadline: DurationMs = 2000;

/** Why nothing can be shown although sign-in succeeded. A subset of the engine's `ConnectProblemCode`. */
export type DiscoveryProblem =
  | 'notSystemAccount'
  | 'permissionsMissing'
  | 'inboxRefused'
  | 'jetstreamDisabled'
  | 'unreadable'
  | 'noReply';

/** What the connected server reports about our user. */
export interface SelfInfo {
  readonly user: UserInfoReply | null;
  readonly at: LocalMs;
  readonly systemAccount: AccountId | null;
  readonly missing: readonly string[];
}

/** Requests our own user and the system account. */
export async function requestSelfInfo(
  transport: Transport,
  now: () => LocalMs,
  signal: AbortSignal,
): Promise<SelfInfo> {
  const [user, accounts] = await Promise.all([
    requestOwnUser(transport, signal),
    retryOnTimeout((deadlineMs) =>
      transport.request(subject('$SYS', 'REQ', 'SERVER', 'PING', 'ACCOUNTZ'), '', { deadlineMs, signal }),
    ),
  ]);
  const missing: string[] = [];
  if (!user.ok) missing.push('USER.INFO');
  const list = accounts.ok ? accountzReply.read(accounts.value.payload) : null;
  if (!list?.ok) missing.push('ACCOUNTZ');
  const listed = list?.ok ? list.value.systemAccount : null;
  return {
    user: user.ok ? user.value.user : null,
    at: user.ok ? user.value.at : now(),
    systemAccount: listed ?? (user.ok ? await systemAccountFromVarz(transport, signal) : null),
    missing,
  };
}

export async function systemAccountFromVarz(transport: Transport, signal: AbortSignal): Promise<AccountId | null> {
  const options = { deadlineMs: varzDeadline, signal };
  const reply = await transport.request(subject('$SYS', 'REQ', 'SERVER', 'PING', 'VARZ'), '', options);
  const varz = reply.ok ? varzReply.read(reply.value.payload) : null;
  return varz?.ok ? varz.value.systemAccount : null;
}

/** What {@link requestSelfInfo} brought, in the words of the screens. */
export function toIdentity({ user, at, systemAccount, missing }: SelfInfo): Identity {
  const role = roleOf(user?.account ?? null, systemAccount);
  return {
    user: user?.user || null,
    account: user?.account ?? null,
    ...(user && namesOf(user)),
    role,
    ...(role === 'observer' && systemAccount === null && { isRoleAssumed: true }),
    missing,
    expires: user?.expiresIn == null ? null : localMs(at + user.expiresIn),
    permissions: user?.permissions ?? null,
  };
}

/** A user only lends its name. Its account and its permissions are those of its account connection. */
export function toMonitorIdentity(self: SelfInfo): Identity {
  const { user, userName, expires } = toIdentity(self);
  const names = { user: user === '' ? null : user, ...(userName !== undefined && { userName }) };
  return { ...names, account: null, role: 'monitor', missing: [], expires, permissions: null };
}

/** The names differ from the ids only in operator mode. */
function namesOf({ user, userName, account, accountName }: UserInfoReply): Pick<Identity, 'userName' | 'accountName'> {
  return {
    ...(userName === null || userName === user ? {} : { userName }),
    ...(accountName === null || accountName === account ? {} : { accountName }),
  };
}

/** Servers before 2.10 do not report the account, so the role stays unknown. */
function roleOf(account: AccountId | null, systemAccount: AccountId | null): Identity['role'] {
  if (account === null) return 'unknown';
  if (systemAccount !== null) return account === systemAccount ? 'system' : 'observer';
  // An observer may import neither ACCOUNTZ nor VARZ. `$SYS` is the default name in configuration mode.
  return account === '$SYS' ? 'system' : 'observer';
}

/** A request subscribes only to its reply inbox, so a denied subscription means that the inbox was denied. */
export function isInboxRefused(failure: TransportError | null): boolean {
  return failure?.code === 'denied' && failure.operation === 'subscribe';
}

/** Why neither STATSZ nor JSZ got a reply. */
export function discoveryProblemOf(failures: readonly (TransportError | null)[]): DiscoveryProblem {
  if (failures.some(isInboxRefused)) return 'inboxRefused';
  const codes = failures.map((failure) => failure?.code);
  if (codes.includes('denied')) return 'permissionsMissing';
  return codes.includes('noResponders') ? 'notSystemAccount' : 'noReply';
}
