import { domainName, streamKey, type ServerName } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { Advisory } from '#domain/replies/observation.ts';
import type { AdvisoryFact, Alarms, ClusterFacts } from './facts.ts';

/** Advisories kept for the timeline. */
export const maxAdvisories = 512;
/** Older deletions are detected by two placement polls instead. */
export const maxDeletions = 4096;

/** Several servers repeat advisories, and they may arrive late. Keeps the newest advisories, each id once. */
export function foldAdvisory(facts: ClusterFacts, advisory: Advisory, at: LocalMs): ClusterFacts {
  return {
    ...facts,
    advisories: withAdvisory(facts.advisories, { at, advisory }),
    alarms: withAlarm(facts.alarms, advisory, at),
    deletions: withDeletion(facts.deletions, advisory, at),
  };
}

function withAdvisory(known: readonly AdvisoryFact[], incoming: AdvisoryFact): readonly AdvisoryFact[] {
  const same = known.find(({ advisory }) => advisory.id === incoming.advisory.id);
  if (same && same.at <= incoming.at) return known;
  const others = same ? known.filter((entry) => entry !== same) : known;
  const index = others.findIndex((entry) => newestFirst(incoming, entry) < 0);
  const place = index < 0 ? others.length : index;
  return [...others.slice(0, place), incoming, ...others.slice(place)].slice(0, maxAdvisories);
}

function newestFirst(a: AdvisoryFact, b: AdvisoryFact): number {
  return b.at - a.at || (a.advisory.id < b.advisory.id ? -1 : 1);
}

function withAlarm(known: Alarms, advisory: Advisory, at: LocalMs): Alarms {
  if (advisory.kind === 'outOfStorage')
    return { ...known, outOfStorage: withNewest(known.outOfStorage, { at, advisory }) };
  if (advisory.kind === 'apiLimitReached')
    return { ...known, apiLimitReached: withNewest(known.apiLimitReached, { at, advisory }) };
  return known;
}

function withNewest<Alarm extends AdvisoryFact & { readonly advisory: { readonly server: ServerName } }>(
  known: ReadonlyMap<ServerName, Alarm>,
  alarm: Alarm,
): ReadonlyMap<ServerName, Alarm> {
  const { server } = alarm.advisory;
  const before = known.get(server);
  return before && newestFirst(before, alarm) <= 0 ? known : new Map(known).set(server, alarm);
}

function withDeletion(known: ClusterFacts['deletions'], advisory: Advisory, at: LocalMs): ClusterFacts['deletions'] {
  if (advisory.kind !== 'assetChanged' || advisory.action !== 'deleted') return known;
  if (advisory.consumer !== null || advisory.account === null) return known;
  const key = streamKey(advisory.domain ?? domainName(''), advisory.account, advisory.stream);
  const { time } = advisory;
  const before = known.get(key);
  if (before && (before.at - at || (before.time ?? 0) - (time ?? 0)) >= 0) return known;
  const next = new Map(known).set(key, { at, time });
  if (next.size <= maxDeletions) return next;
  return new Map([...next].sort(([, a], [, b]) => b.at - a.at).slice(0, maxDeletions));
}
