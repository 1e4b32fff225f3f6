import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { LeafFacts, VarzReply } from '#domain/replies/servers.ts';
import { bad, unknown, type FindingRule, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { maxLinkGap, serverSubjects } from './link-ends.ts';

/** A leaf node dials its remotes every second or two (ms). */
const timeToDial: DurationMs = 10_000;

export function remoteDownId(server: ServerName): string {
  return `leafRemoteDown:${server}`;
}

/** A server has fewer leaf node connections than its configuration has remotes, whether or not it ever had them. */
export const missingRemotes: FindingRule = ({ model, facts, varz, links, isRaised }) =>
  [...model.servers.values()].flatMap<RuleResult>(({ name, id: process, presence }) => {
    const id = remoteDownId(name);
    const config = varz?.value.find(({ server }) => server.id === process);
    const report = facts.links.leafs.get(name);
    const isKnown = config && presence.kind === 'answering' && report?.stamp.id === process && links() !== null;
    if (!isKnown) return isRaised(id) ? unknown(id) : [];
    const { remotes = [] } = config;
    const { count, suspects } = unconnected(remotes, report.value);
    if (count === 0) return [];
    const accounts = [...new Set(suspects.map(({ account }) => account))];
    const holdsMeta = accounts.some((account) => account === config.systemAccount) && config.meta !== null;
    return bad({
      id,
      code: 'leafRemoteDown',
      severity: 'P2',
      subjects: serverSubjects(name, [name]),
      values: {
        connected: remotes.length - count,
        remotes: remotes.length,
        addresses: [...new Set(suspects.flatMap(({ addresses }) => addresses))],
        accounts,
        ...(holdsMeta && config.meta.leader === null && { isObserver: 1 }),
      },
      holdFor: timeToDial,
      asOf: report.stamp.at,
      maxGap: maxLinkGap,
    });
  });

/** A connection does not name its remote, so of several for one account any may be the missing one. */
function unconnected(remotes: NonNullable<VarzReply['remotes']>, leafs: readonly LeafFacts[]) {
  const missingIn = (account: string) =>
    Math.max(
      0,
      remotes.filter((one) => one.account === account).length -
        leafs.filter((one) => one.account === account && one.spoke !== false).length,
    );
  const accounts = new Set(remotes.map(({ account }) => account));
  return {
    count: [...accounts].reduce((sum, account) => sum + missingIn(account), 0),
    suspects: remotes.filter(({ account }) => missingIn(account) > 0),
  };
}
