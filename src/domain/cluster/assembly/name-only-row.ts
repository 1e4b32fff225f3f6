import type { AccountId, DomainName, StreamKey, StreamName } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import { currentListing } from '#domain/cluster/facts/listing.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLost, type AssemblyContext, type ServerSnapshot } from './server-snapshots.ts';

export interface NameOnlyInput {
  readonly key: StreamKey;
  readonly domain: DomainName;
  readonly account: AccountId;
  readonly accountName: string;
  readonly name: StreamName;
  /** When the `STREAM.NAMES` response arrived. */
  readonly namedAt: LocalMs;
  /** Why the servers do not run the stream. */
  readonly offline: string | null;
  readonly previous: StreamModel | undefined;
}

/**
 * The row for a stream known only from `STREAM.NAMES`. Once all responding servers have been polled since, it is
 * unavailable if some server is not responding, and stays so until a server reports it, even if it is listed again. If
 * all servers respond it was deleted: returns `null`.
 */
export function nameOnlyRow(context: AssemblyContext, input: NameOnlyInput): StreamModel | null {
  const { key, domain, account, accountName, name, namedAt, offline, previous } = input;
  if ((context.facts.deletions.get(key)?.at ?? Number.NEGATIVE_INFINITY) > namedAt) return null;
  const snapshots = [...context.snapshots.values()].filter(
    (snapshot) => snapshot.domain === domain && mayRunJetStream(snapshot),
  );
  const absent =
    context.domainsWithUnnamedPeers.has(domain) ||
    snapshots.some(({ name: server, presence }) => isLost(context, server, presence));
  const denied = context.live && snapshots.filter(({ responding }) => responding).every(polledSince(account, namedAt));
  if (denied && !absent && snapshots.length > 0 && offline === null) return null;
  const isGone = absent && (denied || previous?.health === 'unreachable');
  const unreachable = context.live && (isGone || offline !== null);
  const isNew =
    context.live &&
    !absent &&
    offline === null &&
    snapshots.length > 0 &&
    snapshots.every(polledSince(account, localMs(0)));
  return {
    ...(isNew && { flux: 'coming' }),
    key,
    domain,
    account,
    accountName,
    name,
    source: 'named',
    health: unreachable ? 'unreachable' : 'unknown',
    offline: unreachable ? offline : null,
    intake: 'open',
    mark: unreachable ? 'crit' : 'unknown',
    cluster: null,
    configuredReplicas: null,
    config: null,
    group: {
      name: null,
      leadership: { kind: 'unknown', last: null },
      quorum: { have: null, need: 1, of: 1 },
      desired: null,
    },
    replicas: [],
    spare: null,
    state: null,
    clockShift: 0,
    consumers: null,
    asOf: null,
    created: null,
    mirror: null,
    sources: [],
  };
}

function mayRunJetStream({ facts }: ServerSnapshot): boolean {
  return facts?.info?.jetstream !== false;
}

function polledSince(account: AccountId, at: LocalMs): (snapshot: ServerSnapshot) => boolean {
  return ({ facts }) => {
    const listing = facts && currentListing(facts, account);
    return !!listing && listing.stamp.at >= at;
  };
}
