import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, RoundModel } from '#domain/cluster/model/cluster-model.ts';
import { isInService } from '#domain/cluster/model/presence.ts';
import { maxLinkReportAge } from '#domain/cluster/topology/period.ts';

/** Older streams are not relied on, even if the budget puts more than this between their polls (ms). */
const maxStreamsAge: DurationMs = 45_000;
const streamPolls: readonly RoundModel['request'][] = ['placement', 'account', 'configuration'];

/** A live connection is not enough: streams are not polled while a tab is hidden or the connection is down. */
export function areStreamsCurrent(rounds: readonly RoundModel[], now: LocalMs): boolean {
  return rounds.some(
    ({ request, answered, endedAt }) =>
      streamPolls.includes(request) && answered.length > 0 && now - endedAt <= maxStreamsAge,
  );
}

/** Whether all servers that are in service have reported their routes lately. */
export function areRoutesCurrent({ rounds, servers, now }: ClusterModel): boolean {
  const round = rounds.get('routes');
  if (round === undefined || now - round.endedAt > Math.max(maxStreamsAge, maxLinkReportAge(servers.size)))
    return false;
  return [...servers.values()].every(({ name, presence }) => !isInService(presence) || round.answered.includes(name));
}

export function isPictureCurrent({ link, rounds, now, summary }: ClusterModel): boolean {
  const isLoaded = summary.reading === null && summary.readingConsumers === null;
  return link === 'live' && isLoaded && areStreamsCurrent([...rounds.values()], now);
}
