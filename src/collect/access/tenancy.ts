import type { ServerName } from '../../domain/base/ids';
import type { DurationMs } from '../../domain/base/time';
import type { NamedAccount } from '../../domain/session/access/account-prefix';
import type { AccountConnectionInfo } from '../../domain/session/access/account-route';
import type { ConnectProblem } from '../../domain/session/access/errors';
import { mayPublish } from '../../domain/session/access/rights';
import { err, ok, type Result } from '../../lib/result';
import { retryOnTimeout } from '../../transport/retry-on-timeout';
import { anyTail, isToken, subject, tokens } from '../../transport/subject';
import type { Transport } from '../../transport/transport';
import { accountStreams } from '../rounds/requests';
import type { RoundSpec } from '../rounds/round';
import { discover } from './discover';
import type { Greeter, GreetingDeps } from './greeting';
import { isInboxRefused, toIdentity } from './identity';
import { requestOwnUser, type OwnUser } from './own-user';

/** How a user of an ordinary account sees that account: through its import of `$SYS.REQ.ACCOUNT.<account>.JSZ`. */
export interface Tenancy {
  readonly account: NamedAccount;
  readonly greet: Greeter;
  /** The round that tells the same about this account alone. `null`: there is none. */
  readonly narrow: (spec: RoundSpec) => RoundSpec | null;
  /** Describes the main connection as the account's own. */
  readonly connection: () => AccountConnectionInfo;
}

const clusterRequest = ['$SYS', 'REQ', 'SERVER', 'PING', 'JSZ'];

/** The advisories that trigger a read, below `$JS.EVENT.ADVISORY`. */
const advisories = [
  ...['STREAM.CREATED', 'STREAM.UPDATED', 'STREAM.DELETED', 'STREAM.LEADER_ELECTED', 'STREAM.QUORUM_LOST'],
  ...['CONSUMER.CREATED', 'CONSUMER.DELETED', 'CONSUMER.LEADER_ELECTED', 'CONSUMER.QUORUM_LOST'],
];

/** How long servers that are not known yet have to respond (ms). */
const searchDeadline: DurationMs = 1000;

/** `null`: the user sees the whole cluster, or the servers do not say who it is. */
export async function findTenancy(
  transport: Transport,
  signal: AbortSignal,
): Promise<Result<Tenancy | null, ConnectProblem>> {
  const problem = (code: ConnectProblem['code'], detail: string | null) =>
    err({ code, url: transport.server?.url ?? null, detail });
  const own = await requestOwnUser(transport, signal);
  if (!own.ok) return isInboxRefused(own.error) ? problem('inboxRefused', null) : ok(null);
  const { account, permissions } = own.value.user;
  if (mayPublish(permissions, clusterRequest)) {
    // A timeout proves nothing: any subscriber to `>` in the account prevents "no responders".
    const answer = await retryOnTimeout((deadlineMs) =>
      transport.request(subject(...clusterRequest), '', { deadlineMs, signal }),
    );
    if (answer.ok) return ok(null);
  }
  return isToken(account)
    ? ok(tenancyOf(transport, own.value))
    : problem('permissionsMissing', `$SYS.REQ.ACCOUNT.${account}.JSZ`);
}

function tenancyOf(transport: Transport, own: OwnUser): Tenancy {
  const { user } = own;
  const { account: id } = user;
  const account = { id, name: user.accountName ?? id };
  const imported = accountStreams(id, false).subject;
  return {
    account,
    greet: (deps) => greetTenant(deps, account, own),
    narrow: (spec) => {
      switch (spec.request) {
        case 'liveness':
          return { ...spec, subject: imported, family: 'tenantSummary', body: '' };
        case 'summary': {
          // Nothing announces a server to a tenant, so this round also waits for those that are not known.
          const search = {
            expected: new Set<ServerName>(),
            deadlineMs: spec.quietMs ? spec.deadlineMs : searchDeadline,
          };
          return { ...spec, ...search, subject: imported, family: 'tenantSummary', body: '' };
        }
        case 'placement':
        case 'configuration': {
          const { body } = accountStreams(id, spec.request === 'configuration');
          return { ...spec, subject: imported, family: 'tenantPlacement', body };
        }
        case 'account':
          return spec.subject === imported ? { ...spec, family: 'tenantPlacement' } : null;
        case 'statsz':
        case 'health':
        case 'raft':
        case 'routes':
        case 'gateways':
        case 'leafs':
          return null;
      }
    },
    connection: () => ({
      account: id,
      name: account.name,
      state: transport.state,
      user: user.userName ?? user.user,
      anonymous: false,
      server: transport.server?.name ?? null,
      permissions: user.permissions,
    }),
  };
}

async function greetTenant(deps: GreetingDeps, account: NamedAccount, own: OwnUser): ReturnType<Greeter> {
  const { transport, take, signal, access, missing } = deps;
  const ends = advisories.map((what) =>
    transport.subscribe(subject('$JS', 'EVENT', 'ADVISORY', ...tokens(what), anyTail), {
      // They do not name their account. The prefix does, as when the system account imports them.
      message: ({ subject: on, payload, receivedAt }) =>
        void take({ kind: 'event', at: receivedAt, subject: `${account.id}.${on}`, payload }, true),
      refused: () => deps.onDenied('$JS.EVENT.ADVISORY.>'),
    }),
  );
  signal.addEventListener('abort', () => ends.forEach((end) => end()));
  const found = await discover({ ...deps, onStatsz: () => undefined });
  if (!found.ok) {
    missing.add(accountStreams(account.id, false).subject);
    return found;
  }
  // Only the names show whether a server that is not known holds streams, so the first view waits for them.
  await access.attach(account, transport);
  await access.names();
  await deps.streams.placement();
  // Before 2.12, USER.INFO lacks the account's friendly name.
  const user = { ...own.user, accountName: deps.index.accounts()[0]?.name ?? account.name };
  return ok({ ...toIdentity({ ...own, user, systemAccount: account.id, missing: [...missing] }), role: 'tenant' });
}
