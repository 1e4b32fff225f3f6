import { overlaps } from '#lib/period.ts';
import { matcherOf } from '#lib/typed-text.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { streamOfPart } from '#domain/cluster/model/cluster-part.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { extentInTime, namedOnly, type AffectedStreams, type IncidentRecord } from './incident.ts';

/** An incident as pages get it, if the query selects it. */
export function selectIncident(
  incident: IncidentRecord,
  { part, account, period, text }: HistoryQuery,
): readonly IncidentRecord[] {
  if (!overlaps(extentInTime(incident), period)) return [];
  const { servers, metas, unavailable, degraded } = incident;
  const shown = {
    ...incident,
    unavailable: namedOnly(unavailable),
    degraded: namedOnly(degraded),
    ...(text && effectOn(incident, matcherOf(text)) && { isMatch: true as const }),
  };
  if (part?.kind === 'server') return servers.some(({ name }) => name === part.server) ? [shown] : [];
  if (part?.kind === 'meta') return metas.some(({ domain }) => domain === part.domain) ? [shown] : [];
  const stream = streamOfPart(part);
  if (stream === null)
    return account === undefined || effectOn(incident, (key) => streamPlace(key).account === account) ? [shown] : [];
  const effect = effectOn(incident, (key) => key === stream);
  return effect ? [{ ...shown, effect }] : [];
}

function effectOn(
  { unavailable, degraded }: IncidentRecord,
  isMeant: (key: StreamKey) => boolean,
): IncidentRecord['effect'] {
  const has = ({ named, others = [] }: AffectedStreams) =>
    named.some(({ key }) => isMeant(key)) || others.some(isMeant);
  if (has(unavailable)) return 'unavailable';
  if (has(degraded)) return 'degraded';
  return [unavailable, degraded].some(({ count, named, others }) => count > named.length && !others)
    ? 'unknown'
    : undefined;
}
