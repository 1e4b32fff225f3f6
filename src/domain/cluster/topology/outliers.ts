import type { DurationMs } from '#domain/base/time.ts';
import type { TopologyLink } from './topology-model.ts';

/** An outlier takes more than this multiple of the usual round-trip time. */
const factor = 3;
/**
 * It must also be this much slower (ms): a busy machine answers some pings late, and zones are a millisecond or two
 * apart.
 */
const minExcessMs = 5;

/**
 * Marks links whose round-trip time far exceeds that of comparable ones: routes in one cluster, or gateways between the
 * same two clusters. Leaf nodes can be anywhere and are not compared.
 *
 * The baseline is the lower quartile, so that one slow server of three stands out although two of three links are slow.
 * If more than half the links are slow and share no server, the cluster is geographically spread and none is marked.
 */
export function markOutliers(
  links: readonly TopologyLink[],
  groupOf: (link: TopologyLink) => string | null,
): readonly TopologyLink[] {
  const groups = new Map<string, Measured[]>();
  for (const link of links) {
    const name = groupOf(link);
    if (name === null || !isMeasured(link)) continue;
    const group = groups.get(name);
    if (group) group.push(link);
    else groups.set(name, [link]);
  }
  const usual = new Map<string, DurationMs>();
  for (const group of groups.values()) {
    const quartile = lowerQuartile(group.map(({ rtt }) => rtt));
    for (const { key } of outliersIn(group, quartile)) usual.set(key, quartile);
  }
  return links.map((link) => {
    const outlier = usual.get(link.key);
    return outlier === undefined ? link : { ...link, outlier, mark: link.mark === 'ok' ? 'warn' : link.mark };
  });
}

type Measured = TopologyLink & { readonly rtt: DurationMs };

function isMeasured(link: TopologyLink): link is Measured {
  return link.rtt !== null;
}

function lowerQuartile(values: readonly DurationMs[]): DurationMs {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.ceil(sorted.length / 4) - 1] ?? 0;
}

function outliersIn(peers: readonly Measured[], usual: DurationMs): readonly Measured[] {
  const slow = peers.filter(({ rtt }) => rtt > factor * usual && rtt - usual > minExcessMs);
  return 2 * slow.length <= peers.length || haveOneServer(slow) ? slow : [];
}

function haveOneServer(links: readonly Measured[]): boolean {
  const [first] = links;
  return [first?.from, first?.to].some(
    (server) => server !== undefined && links.every(({ from, to }) => from === server || to === server),
  );
}
