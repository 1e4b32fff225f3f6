import { keepMapIdentity } from '#domain/base/equality.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { AccountFacts } from '#domain/cluster/facts/facts.ts';
import type { AccountModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { isAccountLoading } from './load-progress.ts';
import type { AssemblyContext } from './server-snapshots.ts';
import type { StreamBlock } from './streams.ts';

/** All accounts named by a server, the inventory or an access probe. */
export function assembleAccounts(
  context: AssemblyContext,
  blocks: Iterable<StreamBlock>,
  previous: ReadonlyMap<AccountId, AccountModel> | undefined,
): ReadonlyMap<AccountId, AccountModel> {
  const names = new Map<AccountId, string>();
  for (const { account, accountName } of blocks)
    if (!names.has(account) || accountName !== account) names.set(account, accountName);
  for (const { facts } of context.snapshots.values())
    for (const [account, name] of facts?.listed?.accounts ?? [])
      if ((names.get(account) ?? account) === account) names.set(account, name);
  for (const account of context.facts.accounts.keys()) if (!names.has(account)) names.set(account, account);
  const outage = latestOutage(context);
  const fresh = new Map<AccountId, AccountModel>();
  for (const id of [...names.keys()].sort()) {
    const facts = context.facts.accounts.get(id);
    const access = facts?.access?.value ?? 'unknown';
    fresh.set(id, {
      id,
      name: names.get(id) ?? id,
      access,
      streams: knowledgeOf(context, id, facts, outage),
      ...(outage === 'none' && isUnreported(context, id) && { isUnreported: true }),
    });
  }
  return keepMapIdentity(previous, fresh);
}

/** A tenant's account is in its model because a role or a token names it, rightly or not. */
function isUnreported({ facts: { isOfOneAccount }, snapshots }: AssemblyContext, id: AccountId): boolean {
  if (!isOfOneAccount) return false;
  const servers = [...snapshots.values()].flatMap(({ facts }) => facts ?? []);
  return (
    servers.some(({ listed }) => listed) && !servers.some((one) => one.listed?.accounts.has(id) || one.accounts.has(id))
  );
}

function knowledgeOf(
  context: AssemblyContext,
  id: AccountId,
  facts: AccountFacts | undefined,
  outage: Outage,
): AccountModel['streams'] {
  const { api } = context.facts;
  if (api !== null) return !context.live || api.failure ? 'unknown' : api.listedAt === null ? 'reading' : 'complete';
  if (!isComplete(context, facts, outage)) return 'unknown';
  return isAccountLoading(context, id) ? 'reading' : 'complete';
}

/**
 * All streams are known if every JetStream server responds, or if the account listed its streams after the unresponsive
 * servers were last seen. An earlier listing proves nothing.
 */
function isComplete(context: AssemblyContext, account: AccountFacts | undefined, outage: Outage): boolean {
  if (!context.live || outage === 'unknown') return false;
  if (outage === 'none') return true;
  const access = account?.access?.value;
  const isReached = access === 'prefix' || access === 'connection';
  return isReached && !!account?.names && account.names.at >= outage.since;
}

type Outage = 'none' | 'unknown' | { readonly since: LocalMs | number };

function latestOutage({ snapshots, domainsWithUnnamedPeers }: AssemblyContext): Outage {
  const storing = [...snapshots.values()].filter(({ facts }) => facts?.info?.jetstream !== false);
  if (storing.length === 0 || storing.some(({ presence }) => presence.kind === 'unknown')) return 'unknown';
  const notResponding = storing.filter(({ presence }) => isNotResponding(presence));
  if (notResponding.length === 0 && domainsWithUnnamedPeers.size === 0) return 'none';
  return { since: Math.max(...notResponding.map(({ lastSeen }) => lastSeen ?? Number.NEGATIVE_INFINITY)) };
}
