import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { thresholdFor, type Thresholds } from '#domain/session/installation/thresholds.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { maxLinkGap, serverSubjects } from './link-ends.ts';

/** A leaf node whose hub has gone connects to another within seconds (ms). */
const timeToRedial: DurationMs = 10_000;

interface SeenLeaf {
  readonly name: ServerName;
  readonly hub: ServerName;
  /** The accounts that it binds. */
  readonly accounts: string;
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
  /** Its hub has responded without it. Only then may it hold up the finding that it shares with others. */
  isMissed?: true;
}

/**
 * A leaf node that had been connected for some time is connected to no hub. No hub reports which leaf nodes should
 * exist, so they are remembered. There may be thousands: only those in the system account, which are servers of the
 * model, have a finding each.
 */
export function missingLeafs(): FindingRule {
  const seen = new Map<ServerName, SeenLeaf>();
  return ({ model, links, thresholds }) => {
    const idOf = ({ name }: SeenLeaf) => `leafMissing:${model.servers.has(name) ? name : ''}`;
    const survey = links();
    if (survey === null) return [...new Set([...seen.values()].map(idOf))].flatMap(unknown);
    const { value: topology, asOf } = survey;
    for (const { kind, from: name, to: hub, accounts } of topology.links) {
      if (kind !== 'leaf' || hub === null) continue;
      const firstSeen = seen.get(name)?.firstSeen ?? asOf;
      seen.set(name, { name, hub, accounts: accounts.join(' '), firstSeen, lastSeen: asOf });
    }
    const unread = new Set(topology.servers.flatMap((one) => (one.presence && one.asOf === null ? [one.name] : [])));
    const unlisted = [...seen.values()].filter(({ lastSeen }) => lastSeen !== asOf);
    forget(seen, unlisted, asOf, thresholds);
    const expected = unlisted.filter(({ name }) => seen.has(name));

    const missing = new Map<string, [SeenLeaf, ...SeenLeaf[]]>();
    for (const leaf of expected.filter(({ hub }) => !unread.has(hub))) {
      leaf.isMissed = true;
      const group = missing.get(idOf(leaf));
      if (group) group.push(leaf);
      else missing.set(idOf(leaf), [leaf]);
    }
    const undecided = new Set(expected.filter(({ hub, isMissed }) => isMissed === true && unread.has(hub)).map(idOf));
    return [...[...missing].flatMap(([id, leafs]) => resultOf(id, leafs, asOf)), ...[...undecided].flatMap(unknown)];
  };
}

/**
 * Forgets those that were connected only briefly, have been gone for long, or were replaced. A leaf node without a
 * fixed name returns under a new one, so each newcomer stands in for one that binds the same accounts.
 */
function forget(
  seen: Map<ServerName, SeenLeaf>,
  gone: readonly SeenLeaf[],
  asOf: LocalMs,
  thresholds: Thresholds,
): void {
  if (gone.length === 0) return;
  const expectedAfter = thresholdFor(thresholds, 'leaf-expected-after');
  const forgottenAfter = thresholdFor(thresholds, 'link-forgotten-after');
  // By accounts, the latest to connect last.
  const connected = Map.groupBy(
    [...seen.values()].filter(({ lastSeen }) => lastSeen === asOf).sort((a, b) => a.firstSeen - b.firstSeen),
    ({ accounts }) => accounts,
  );
  for (const { name, accounts, firstSeen, lastSeen } of gone) {
    const newest = connected.get(accounts)?.at(-1);
    if (newest && newest.firstSeen > firstSeen && newest.firstSeen >= lastSeen - expectedAfter) {
      connected.get(accounts)?.pop();
      // It takes over the age, and so stands in for no other.
      seen.set(newest.name, { ...newest, firstSeen });
      seen.delete(name);
    } else if (lastSeen - firstSeen < expectedAfter || asOf - lastSeen > forgottenAfter) seen.delete(name);
  }
}

function resultOf(id: string, leafs: readonly [SeenLeaf, ...SeenLeaf[]], asOf: LocalMs): readonly RuleResult[] {
  const [first] = leafs;
  const hubs = [...new Set(leafs.map(({ hub }) => hub))];
  return bad({
    id,
    code: 'leafMissing',
    severity: 'P2',
    subjects: serverSubjects(first.hub, hubs),
    causedBy: [first.name, ...hubs].map(serverDownId),
    values: { leafs: leafs.slice(0, 12).map(({ name }) => name), missing: leafs.length, hubs },
    since: first.lastSeen,
    holdFor: timeToRedial,
    asOf,
    maxGap: maxLinkGap,
  });
}
