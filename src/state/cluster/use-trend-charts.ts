import { useCallback, useMemo, useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { subjectKey } from '#domain/cluster/diagnosis/subjects.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { paths, withRange } from '#text/paths.ts';
import { useRows, useSelected } from '#state/engine/use-topic.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { useChosenRange, useTimeRange } from '#state/use-time-range.ts';
import { useIncidentHistory } from './use-periods.ts';
import { useTrend } from './use-trends.ts';

/** Whose charts are shown. */
export type ChartSubject =
  | Exclude<ClusterPart, { readonly kind: 'meta' }>
  | { readonly kind: 'account'; readonly account: AccountId }
  | { readonly kind: 'cluster' };

/** Everything that the charts of one subject show. The range is part of the address. */
export function useTrendCharts(subject: ChartSubject) {
  const cluster = useClusterKey();
  const [kind, id] = [subject.kind, subjectKey({ ...subject, name: '' })];
  const { range, onRange, presets } = useTimeRange('hour');
  const loaded = useTrend(kind, id, range);
  // While another range is on its way, the charts stay.
  const [last, setLast] = useState({ id, trend: loaded });
  if (loaded !== null && loaded !== last.trend) setLast({ id, trend: loaded });

  const own = queryOf(subject);
  const period = typeof range === 'string' ? null : { period: range };
  const general = useRows('activity', period ? { history: period } : {}).rows;
  const ownEvents = useRows('activity', own && { history: { ...own, ...period } }).rows;
  const chosen = useChosenRange();
  const activityPath = own?.part
    ? paths.activityOf(cluster, own.part)
    : paths.activity(cluster, { account: own?.account });
  return {
    kind,
    trend: loaded ?? (last.id === id ? last.trend : null),
    isReading: useSelected('cluster', {}, ({ rows }) =>
      rows.some(({ link, summary }) => link === 'live' && summary.reading !== null),
    ),
    range,
    onRange,
    presets,
    activity: useMemo(
      () => [...new Map([...general, ...ownEvents].map((row) => [row.id, row])).values()],
      [general, ownEvents],
    ),
    incidents: useIncidentHistory((own ?? period) ? { history: { ...own, ...period } } : {}).rows,
    activityPath,
    hrefOf: useCallback(
      (place: ClusterPart | null) => withRange(place === null ? activityPath : paths.subject(cluster, place), chosen),
      [cluster, activityPath, chosen],
    ),
  };
}

function queryOf(subject: ChartSubject): HistoryQuery | null {
  if (subject.kind === 'cluster') return null;
  return subject.kind === 'account' ? { account: subject.account } : { part: subject };
}
