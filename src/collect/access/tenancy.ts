import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ListedAccount } from '#domain/replies/listed.ts';
import type { RequestKind } from '#domain/replies/observation.ts';
import type { NamedAccount } from '#domain/session/access/account-prefix.ts';
import type { AccountConnectionInfo } from '#domain/session/access/account-route.ts';
import { err, ok } from '#lib/result.ts';
import { anyTail, subject, tokens } from '#transport/subject.ts';
import type { Transport } from '#transport/transport.ts';
import { accountPing } from '#collect/api/account-pings.ts';
import { accountStreams, liveness } from '#collect/rounds/requests.ts';
import type { RoundSpec } from '#collect/rounds/round.ts';
import { discover } from './discover.ts';
import type { Greeter, GreetingDeps } from './greeting.ts';
import { toIdentity } from './identity.ts';
import type { OwnUser } from './own-user.ts';

/** How a user of an ordinary account sees that account. */
export interface Tenancy {
  readonly account: NamedAccount;
  /** Set if the account does not import its JSZ, so that its API is the only source. */
  readonly api?: AccountApiSource;
  readonly greet: Greeter;
  /** The round that tells the same about this account alone. `null`: there is none. */
  readonly narrow: (spec: RoundSpec) => RoundSpec | null;
  /** Describes the main connection as the account's own. */
  readonly connection: () => AccountConnectionInfo;
}

export interface AccountApiSource {
  readonly account: ListedAccount;
  readonly prefix: readonly string[];
  /** The prefix of its advisories. `null`: they do not arrive. */
  readonly events: string | null;
}

/** The advisories that trigger a read, below `$JS.EVENT.ADVISORY`. */
const advisories = [
  ...['STREAM.CREATED', 'STREAM.UPDATED', 'STREAM.DELETED', 'STREAM.LEADER_ELECTED', 'STREAM.QUORUM_LOST'],
  ...['CONSUMER.CREATED', 'CONSUMER.DELETED', 'CONSUMER.LEADER_ELECTED', 'CONSUMER.QUORUM_LOST'],
];

/** How long servers that are not known yet have to respond (ms). */
const searchDeadline: DurationMs = 1000;

/** Through the account's import of `$SYS.REQ.ACCOUNT.<account>.JSZ`, which every replica answers. */
export function importTenancy(transport: Transport, own: OwnUser): Tenancy {
  const { user } = own;
  const { account: id } = user;
  const account = { id, name: user.accountName ?? id };
  const imported = accountStreams(id).subject;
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
          const { body } = accountStreams(id, spec.request === 'configuration' ? 'consumers' : 'streams');
          return { ...spec, subject: imported, family: 'tenantPlacement', body };
        }
        case 'account':
          return spec.subject === imported ? { ...spec, family: 'tenantPlacement' } : null;
        case 'consumers':
          return spec.subject === imported ? spec : null;
        case 'statsz':
        case 'health':
        case 'raft':
        case 'routes':
        case 'gateways':
        case 'leafs':
          return null;
      }
    },
    connection: () => connectionOf(transport, account, own),
  };
}

/** Through the account's JetStream API, which the leaders answer. `own`: `null` if the servers do not say who it is. */
export function apiTenancy(transport: Transport, own: OwnUser | null, api: AccountApiSource): Tenancy {
  const { account, prefix, events } = api;
  const pinged: readonly RequestKind[] = ['liveness', 'placement', 'configuration', 'account'];
  return {
    account,
    api,
    narrow: (spec) => (pinged.includes(spec.request) ? { ...spec, ...accountPing } : null),
    connection: () => connectionOf(transport, account, own),
    async greet(deps) {
      const { clock, take, round, access, missing } = deps;
      const at = clock.now();
      take({ kind: 'api', what: 'account', askedAt: at, at, account }, false);
      access.grant(account, { transport, prefix, over: 'connection' });
      if (events !== null) listen(deps, account, events);
      const found = await round({
        ...liveness(false),
        expected: new Set(),
        quietMs: 150,
        deadlineMs: 3 * searchDeadline,
      });
      if (found.answered.size === 0) return err('noReply');
      const identity = toIdentity({
        user: null,
        at,
        ...own,
        systemAccount: own?.user.account ?? null,
        missing: [...missing],
      });
      return ok({ ...identity, role: 'tenant' });
    },
  };
}

function connectionOf(transport: Transport, { id, name }: NamedAccount, own: OwnUser | null): AccountConnectionInfo {
  return {
    account: id,
    name,
    state: transport.state,
    user: own?.user.userName ?? own?.user.user ?? '',
    anonymous: false,
    server: transport.server?.name ?? null,
    permissions: own?.user.permissions ?? null,
  };
}

function listen(
  { transport, take, signal, onDenied }: GreetingDeps,
  { id: account }: NamedAccount,
  prefix: string,
): void {
  const below = (what: string) => subject(...tokens(`${prefix}.ADVISORY.${what}`), anyTail);
  // It carries all advisories about streams, also the timeline's. That of consumers would bring every nak.
  const endOfStreams = transport.subscribe(below('STREAM'), { message: () => undefined });
  const ends = advisories.map((what) =>
    transport.subscribe(below(what), {
      message: ({ subject: on, payload, receivedAt }) =>
        void take({ kind: 'event', at: receivedAt, subject: on, payload, account }, true),
      refused: () => onDenied(`${prefix}.ADVISORY.>`),
    }),
  );
  signal.addEventListener('abort', () => [...ends, endOfStreams].forEach((end) => end()));
}

async function greetTenant(deps: GreetingDeps, account: NamedAccount, own: OwnUser): ReturnType<Greeter> {
  const { transport, access, missing } = deps;
  listen(deps, account, '$JS.EVENT');
  const found = await discover({ ...deps, onStatsz: () => undefined });
  if (!found.ok) {
    missing.add(accountStreams(account.id).subject);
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
