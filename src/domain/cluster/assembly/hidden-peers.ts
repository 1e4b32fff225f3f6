import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { StreamListing } from '#domain/cluster/facts/listing.ts';
import type { AssemblyContext } from './server-snapshots.ts';

/** Only a cache. */
const peersIn = new WeakMap<StreamListing, ReadonlySet<ServerName>>();

/**
 * The clustered domains whose servers report an account but not their meta group, as they do to a tenant's own user.
 * Each comes with the peers that its streams name. It may have others, which do not respond.
 */
export function peersOfHiddenGroups({ snapshots }: AssemblyContext): ReadonlyMap<DomainName, ReadonlySet<ServerName>> {
  const domains = new Map<DomainName, Set<ServerName>>();
  for (const { domain, facts, responding } of snapshots.values()) {
    if (!facts?.listed || facts.jszMeta !== null || facts.meta !== null || facts.info?.cluster == null) continue;
    const names = domains.get(domain) ?? new Set();
    domains.set(domain, names);
    if (!responding) continue;
    for (const { latest } of facts.accounts.values()) for (const name of peersOf(latest)) names.add(name);
  }
  return domains;
}

function peersOf(listing: StreamListing): ReadonlySet<ServerName> {
  const known = peersIn.get(listing);
  if (known) return known;
  const names = new Set<ServerName>();
  for (const { group } of listing.streams.values())
    for (const { name } of group?.replicas ?? []) if (name !== null) names.add(name);
  peersIn.set(listing, names);
  return names;
}
