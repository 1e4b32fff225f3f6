import { Crown, Power, RotateCw, SquarePen } from 'lucide-react';
import type { ActivityRow } from '#domain/actions/audit/activity.ts';
import type { PastIncident } from '#domain/cluster/diagnosis/finding-record.ts';
import type { ClusterPart } from '#domain/cluster/model/cluster-part.ts';
import type { TrendKind } from '#domain/cluster/trends/trend.ts';
import type { Period } from '#lib/period.ts';
import { withLabel } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { Marker } from '#ui/time-chart/chart.ts';
import type { Translate } from '#ui/translate.ts';
import { incidentHref, incidentTitle, incidentTone, isCertain } from '#widgets/incidents/incident-text.ts';

export interface MarkerSources {
  readonly kind: TrendKind;
  /** A server's name, or the names from the account down, as in the activity: `ORDERS/ORDERS/billing`. */
  readonly path: string;
  readonly activity: readonly ActivityRow[];
  /** Those that touched the subject. */
  readonly incidents: readonly PastIncident[];
  /** The subject's activity, without a time range. */
  readonly activityPath: string;
  /** `null`: the activity. */
  readonly hrefOf: (place: ClusterPart | null) => string;
}

type Look = Pick<Marker, 'label' | 'icon' | 'tone' | 'rank'>;

const icon = { size: 12, strokeWidth: 1.75, 'aria-hidden': true } as const;

/** Outages, restarts, elections and actions. What happens to a server is marked everywhere, since it explains the rest. */
export function markersOf(
  t: Translate,
  { kind, path, activity, incidents, activityPath, hrefOf }: MarkerSources,
): readonly Marker[] {
  const concerns = ({ subject, place, kind: event }: ActivityRow) => {
    if (event === 'notRunning') return true;
    if (kind === 'server') return subject === path;
    if (event === 'consumerElection') return subject === path;
    if (kind === 'cluster' || place?.kind === 'server') return true;
    return `${subject}/`.startsWith(`${path}/`) || path.startsWith(`${subject}/`);
  };
  const events = activity.filter(concerns).flatMap((row) => {
    const look = lookOf(t, row, kind === 'stream' || kind === 'consumer');
    return look === null ? [] : [{ ...look, id: row.id, at: row.at, href: hrefOf(row.place) }];
  });
  const outages = incidents.filter(isMarked).map((incident) => ({
    id: `incident ${String(incident.id)}`,
    at: incident.begin.at,
    label: incidentTitle(t, incident),
    icon: null,
    tone: incidentTone(incident) === 'crit' ? ('crit' as const) : ('warn' as const),
    // Its own outage matters more to a stream than the server's.
    rank: 'effect' in incident ? -2 : 1,
    href: incidentHref(activityPath, incident),
  }));
  return [...events, ...outages];
}

/** A server that was down has its own marker, and an early warning needs none. */
function isMarked(incident: PastIncident): boolean {
  return 'code' in incident ? incident.severity !== 'P3' : incidentTone(incident) === 'crit';
}

function lookOf(t: Translate, row: ActivityRow, isOwn: boolean): Look | null {
  // A server's name is not a path, even if it contains a slash.
  const start = row.place?.kind === 'server' ? 0 : row.subject.lastIndexOf('/') + 1;
  const name = fullName(row.subject.slice(start));
  const leader = fullName(row.to ?? '?');
  const crown = { icon: <Crown {...icon} />, tone: null };
  if (row.kind === 'silence') return { label: t('trends:marker.silence', { name }), icon: null, tone: 'warn', rank: 0 };
  if (row.kind === 'shutdown')
    return { label: t('trends:marker.shutdown', { name }), icon: <Power {...icon} />, tone: null, rank: -1 };
  if (row.kind === 'restart')
    return { label: t('trends:marker.restart', { name }), icon: <RotateCw {...icon} />, tone: null, rank: 2 };
  if (row.kind === 'action' && (row.outcome === 'verified' || row.outcome === 'notVerified')) {
    const event = t(`actions:done.${row.action}`);
    const label = name === '' ? event : withLabel(name, event);
    return { label, icon: <SquarePen {...icon} />, tone: null, rank: 3 };
  }
  // The cluster's and the accounts' charts would be full of these.
  if (
    isOwn &&
    (row.kind === 'streamMoved' ||
      row.kind === 'streamChanged' ||
      row.kind === 'streamPurged' ||
      row.kind === 'consumerChanged')
  ) {
    const label = t(`activity:kind.${row.kind}`);
    return row.isRoutine ? null : { label, icon: <SquarePen {...icon} />, tone: null, rank: 3 };
  }
  if (row.kind === 'notRunning')
    return { label: t('trends:marker.started'), icon: <Power {...icon} />, tone: null, rank: 6 };
  if (row.kind === 'metaElection') return { label: t('trends:marker.metaElection', { leader }), ...crown, rank: 4 };
  if (row.kind === 'streamElection' || row.kind === 'consumerElection')
    return { label: t('trends:marker.election', { name, leader }), ...crown, rank: 5 };
  return null;
}

/** The times in which a server or a stream was down. One that goes on lasts beyond any axis. */
export function bandsOf(incidents: readonly PastIncident[]): readonly Period[] {
  return incidents
    .filter((one) => !('code' in one) && isCertain(one))
    .map(({ begin, end, unseenSince }) => ({
      from: begin.at,
      to: end?.kind === 'unseen' ? (end.from ?? begin.at) : (end?.at ?? unseenSince ?? Infinity),
    }));
}
