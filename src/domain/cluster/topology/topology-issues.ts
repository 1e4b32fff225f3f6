import type { ServerName } from '#domain/base/ids.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { worstMark } from '#domain/cluster/model/marks.ts';
import { hasIssue } from './tally.ts';
import type { TopologyLink, TopologyLinkState } from './topology-model.ts';

/** A link problem for the operator: a single link, or a server with the same problem on several links. */
export type TopologyIssue =
  | { readonly kind: 'link'; readonly mark: HealthMark; readonly link: TopologyLink }
  | {
      readonly kind: 'server';
      readonly mark: HealthMark;
      readonly server: ServerName;
      readonly trouble: LinkIssueKind;
      readonly links: readonly TopologyLink[];
    };

/** What is wrong with a link: its state, or that it is up but slow. */
export type LinkIssueKind = TopologyLinkState | 'slow';

/** This many links of one server with the same problem are reported as one issue. */
const minLinksToGroup = 3;

const order: readonly HealthMark[] = ['crit', 'warn', 'busy', 'unknown', 'ok'];

/** Lists link issues, worst first. A server that is slow or unresponsive to all others is one issue, not sixty. */
export function topologyIssues(links: readonly TopologyLink[]): readonly TopologyIssue[] {
  const withIssues = links.filter(hasIssue);
  const troubles = [...new Set(withIssues.map(issueKindOf))];
  const found = troubles.flatMap((trouble) =>
    groupByServer(
      trouble,
      withIssues.filter((link) => issueKindOf(link) === trouble),
    ),
  );
  return found.toSorted((a, b) => order.indexOf(a.mark) - order.indexOf(b.mark));
}

export function issueKindOf({ state, outlier }: TopologyLink): LinkIssueKind {
  return state === 'both' && outlier !== null ? 'slow' : state;
}

function groupByServer(trouble: LinkIssueKind, links: readonly TopologyLink[]): readonly TopologyIssue[] {
  const [server, own] = busiest(links);
  if (server === null || own.length < minLinksToGroup) {
    return links.map((link) => ({ kind: 'link', mark: link.mark, link }));
  }
  const mark = worstMark(
    own.map((link) => link.mark),
    'unknown',
  );
  const rest = links.filter((link) => !own.includes(link));
  return [{ kind: 'server', mark, server, trouble, links: own }, ...groupByServer(trouble, rest)];
}

/** The server with the most of these links; the first one on a tie. */
function busiest(links: readonly TopologyLink[]): readonly [ServerName | null, readonly TopologyLink[]] {
  const byServer = new Map<ServerName, TopologyLink[]>();
  const note = (server: ServerName | null, link: TopologyLink) => {
    if (server === null) return;
    const known = byServer.get(server);
    if (known) known.push(link);
    else byServer.set(server, [link]);
  };
  for (const link of links) {
    note(link.from, link);
    note(link.to, link);
  }
  let best: readonly [ServerName | null, readonly TopologyLink[]] = [null, []];
  for (const [server, own] of byServer) if (own.length > best[1].length) best = [server, own];
  return best;
}
