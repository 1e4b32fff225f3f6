import type { ClusterRow } from '#contract/features/cluster.ts';
import type { MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { countUnnamedServers } from '#domain/cluster/model/unnamed-servers.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinSentences, withLabel } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';

/** How many servers respond, and the state of each meta group. */
export function serversSentences(t: Translate, cluster: ClusterRow, rows: readonly ServerModel[]) {
  const responding = rows.filter(({ presence }) => presence.kind === 'answering').length;
  const servers = cluster.summary.servers + countUnnamedServers(cluster);
  const groups = cluster.metas.toSorted((a, b) => Number(a.mark === 'ok') - Number(b.mark === 'ok'));
  return {
    sentence: t('wall:servers.responding', { responding, servers }),
    detail: joinSentences(groups.map((meta) => metaSentence(t, meta))),
  };
}

function metaSentence(t: Translate, { domain, leadership, quorum }: MetaGroup): string {
  const leader = leadership.kind === 'led' ? literal(leadership.by) : '';
  const sentence = t(`wall:servers.meta.${leadership.kind}`, { ...quorum, leader, have: formatCount(quorum.have) });
  return domain === '' ? sentence : withLabel(literal(domain), sentence);
}
