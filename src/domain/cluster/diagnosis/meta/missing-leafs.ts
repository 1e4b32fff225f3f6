import type { ServerName } from '../../../base/ids';
import type { DurationMs, LocalMs } from '../../../base/time';
import { thresholdFor } from '../../../session/installation/thresholds';
import { bad, unknown, type FindingRule, type RuleResult } from '../finding-rule';
import { serverDownId } from '../subjects';
import { serverSubjects } from './link-ends';

/** A leaf node whose hub has gone connects to another within seconds (ms). */
const timeToRedial: DurationMs = 10_000;

interface SeenLeaf {
  readonly name: ServerName;
  readonly hub: ServerName;
  readonly firstSeen: LocalMs;
  readonly lastSeen: LocalMs;
}

/**
 * A leaf node that had been connected for some time is connected to no hub. No server reports which leaf nodes should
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
    for (const { kind, from: name, to: hub } of topology.links)
      if (kind === 'leaf' && hub !== null)
        seen.set(name, { name, hub, firstSeen: seen.get(name)?.firstSeen ?? asOf, lastSeen: asOf });

    const unread = new Set(topology.servers.flatMap((one) => (one.presence && one.asOf === null ? [one.name] : [])));
    const [expectedAfter, forgottenAfter] = [
      thresholdFor(thresholds, 'leaf-expected-after'),
      thresholdFor(thresholds, 'link-forgotten-after'),
    ];
    const missing = new Map<string, [SeenLeaf, ...SeenLeaf[]]>();
    const undecided = new Set<string>();
    for (const leaf of seen.values()) {
      const { name, hub, firstSeen, lastSeen } = leaf;
      if (lastSeen === asOf) continue;
      if (lastSeen - firstSeen < expectedAfter || asOf - lastSeen > forgottenAfter) seen.delete(name);
      else if (unread.has(hub)) undecided.add(idOf(leaf));
      else if (missing.has(idOf(leaf))) missing.get(idOf(leaf))?.push(leaf);
      else missing.set(idOf(leaf), [leaf]);
    }
    const found = [...missing].flatMap(([id, leafs]) => resultOf(id, leafs, asOf));
    return [...found, ...[...undecided].flatMap(unknown)];
  };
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
  });
}
