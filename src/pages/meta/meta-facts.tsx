import { isKnownToLack } from '#domain/base/version.ts';
import type { LeaderHistory } from '#domain/cluster/meta/leader-history.ts';
import type { MetaGroup, ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { formatAge, formatBytes, formatCount, formatDuration, unknownText } from '#text/format.ts';
import { formatMoment, joinFacts } from '#text/locale.ts';
import { KeyValues } from '#ui/key-values.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { formatWhen } from '#widgets/days.tsx';
import { MetaQuorum } from '#widgets/meta/quorum.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';

interface MetaFactsProps {
  readonly meta: MetaGroup;
  readonly servers: readonly ServerModel[];
}

/** Shows what the meta leader reports about the group, apart from its peers. */
export function MetaFacts({ meta, servers }: MetaFactsProps) {
  const { t } = useTranslation();
  return <KeyValues items={facts(t, meta, reportsMetaStats(meta, servers))} />;
}

function facts(t: Translate, meta: MetaGroup, isReported: boolean) {
  const { quorum, pendingRequests, rescue } = meta;
  const missing = isReported ? unknownText : t('meta:notReported');
  return [
    { label: t('meta:quorum'), value: <MetaQuorum quorum={quorum} /> },
    ...(rescue ? [{ label: t('meta:rescue'), value: <Status mark="warn" word={t('meta:rescued')} /> }] : []),
    { label: t('meta:pending'), value: pendingRequests === null ? missing : formatCount(pendingRequests) },
    { label: t('meta:snapshot'), value: describeSnapshot(t, meta) ?? missing },
    ...(meta.domain === '' ? [] : [{ label: t('meta:domain'), value: <Name text={meta.domain} /> }]),
  ];
}

function reportsMetaStats({ leadership }: MetaGroup, servers: readonly ServerModel[]): boolean {
  const leader = leadership.kind === 'led' ? leadership.by : leadership.last;
  const version = servers.find(({ name }) => name === leader)?.version;
  return !isKnownToLack(version, 'metaStats');
}

function describeSnapshot(t: Translate, { snapshot }: MetaGroup): string | null {
  if (snapshot === null) return null;
  const { lastTime, lastDuration, pendingEntries, pendingBytes } = snapshot;
  return joinFacts([
    lastTime === null ? t('meta:noSnapshot') : formatMoment(lastTime),
    lastTime === null || lastDuration === null ? '' : t('meta:took', { time: formatDuration(lastDuration) }),
    t('meta:sinceSnapshot', { count: pendingEntries, bytes: formatBytes(pendingBytes) }),
  ]);
}

/** Shows how long the current leader has been in place, as far as this page has observed. */
export function LeaderSince({ spans }: { readonly spans: LeaderHistory['spans'] }) {
  const { t } = useTranslation();
  const now = useNow();
  const last = spans.at(-1);
  if (last?.kind !== 'reign') return t('model:log.leader');
  const age = formatAge(Math.max(now - last.from, 0));
  const values = { age, time: formatWhen(last.from, now) };
  // Nothing says when a leader that was found after a gap was elected.
  const wasFound = last.begin === 'before' || (last.begin === 'seen' && spans.at(-2)?.kind === 'unseen');
  return t(wasFound ? 'meta:leadsLonger' : 'meta:leadsFor', values);
}
