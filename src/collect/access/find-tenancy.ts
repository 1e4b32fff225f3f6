import { accountId, domainName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { isToken } from '#domain/base/token.ts';
import type { ListedAccount } from '#domain/replies/listed.ts';
import { isDefaultAccount } from '#domain/session/access/account-route.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { JetStreamAddress } from '#domain/session/access/jetstream-address.ts';
import { mayPublish } from '#domain/session/access/rights.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { subject, tokens } from '#transport/subject.ts';
import type { Reply, Transport, TransportError } from '#transport/transport.ts';
import { listHead } from '#wire/listed.ts';
import { apiInfoReply } from '#wire/stream-names.ts';
import { accountPing } from '#collect/api/account-pings.ts';
import { isInboxRefused } from './identity.ts';
import { requestOwnUser } from './own-user.ts';
import { apiTenancy, importTenancy, type Tenancy } from './tenancy.ts';

/** Stands in for the account of a user who may not ask for its name. */
const unnamedAccount = accountId('(account)');
/** Any subscriber to `>` in the account prevents "no responders", so a missing import may take this long to show (ms). */
const probeDeadline: DurationMs = 2000;
/** "JetStream not enabled for account", as in the system account, and "JetStream not enabled". */
const notEnabled: readonly (number | null)[] = [10039, 10076];

/** How a user who cannot see the cluster sees its own account. `null`: it can, or its account has no JetStream either. */
export async function findTenancy(
  transport: Transport,
  address: JetStreamAddress,
  signal: AbortSignal,
): Promise<Result<Tenancy | null, ConnectProblem>> {
  const problem = (code: ConnectProblem['code'], detail: string | null) =>
    err({ code, url: transport.server?.url ?? null, detail });
  const asked = await requestOwnUser(transport, signal);
  if (!asked.ok && isInboxRefused(asked.error)) return problem('inboxRefused', null);
  const own = asked.ok ? asked.value : null;
  const permissions = own?.user.permissions ?? null;
  const ask = async (what: readonly string[], body = ''): Promise<Result<Reply, TransportError>> =>
    what.every(isToken) && mayPublish(permissions, what)
      ? transport.request(subject(...what), body, { deadlineMs: probeDeadline, signal })
      : err({ code: 'denied', operation: 'publish' });

  const id = own?.user.account ?? unnamedAccount;
  if (id === '$SYS') return ok(null);
  const mayImport = !isDefaultAccount(id);
  const cluster = mayImport ? await ask(['$SYS', 'REQ', 'SERVER', 'PING', 'JSZ']) : null;
  if (cluster?.ok === true) return ok(null);

  const prefix = prefixOf(address);
  const isLocal = address.domain === null && address.apiPrefix === null;
  const [imported, info, ping] = await Promise.all([
    own && mayImport && isLocal ? ask(['$SYS', 'REQ', 'ACCOUNT', id, 'JSZ']) : null,
    ask([...prefix, 'INFO']),
    ask(tokens(accountPing.subject), accountPing.body),
  ]);
  if (own && imported?.ok === true) return ok(importTenancy(transport, own));

  const list = [...prefix, 'STREAM', 'LIST'];
  // Beyond the last stream, so that it costs nothing.
  const listed = await ask(list, '{"offset":1000000000}');
  const head = listed.ok ? listHead.read(listed.value.payload) : null;
  if (head?.ok !== true) {
    const failure = listed.ok ? null : listed.error.code;
    const isOff = head?.error.kind === 'refused' && notEnabled.includes(head.error.refusal.errorCode);
    // Without a meta leader the API proves nothing, so this may be a system user.
    const maySeeCluster = cluster !== null && cluster.error.code !== 'noResponders';
    if (failure === 'denied' && (!maySeeCluster || (info.ok && apiInfoReply.read(info.value.payload).ok)))
      return problem('listDenied', list.join('.'));
    if (maySeeCluster) return ok(null);
    if (isOff || failure === 'noResponders') return problem('notSystemAccount', list.join('.'));
  }
  const decoded = info.ok ? apiInfoReply.read(info.value.payload) : null;
  const account: ListedAccount = {
    // A prefix leads to another account, which does not tell its name.
    id: address.apiPrefix === null ? id : accountId(address.apiPrefix),
    name: address.apiPrefix ?? own?.user.accountName ?? id,
    domain: decoded?.ok ? decoded.value.domain : domainName(address.domain ?? transport.server?.domain ?? ''),
    hasPings: ping.ok,
  };
  const events = address.eventPrefix ?? (address.apiPrefix === null ? '$JS.EVENT' : null);
  return ok(apiTenancy(transport, own, { account, prefix, events }));
}

function prefixOf({ domain, apiPrefix }: JetStreamAddress): readonly string[] {
  if (apiPrefix !== null) return tokens(apiPrefix);
  return domain === null ? ['$JS', 'API'] : ['$JS', domain, 'API'];
}
