import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { MetaGroup, ServerModel } from './cluster-model.ts';
import { failureGroups, type FailureGroup, type StreamRows } from './failure-groups.ts';
import { isInService } from './presence.ts';
import { spareVotes, stopsWithout, type Voters } from './usable-votes.ts';
import { metaVote } from './votes.ts';
import { zoneKinds, type Zone } from './zones.ts';

/**
 * The further failures that the cluster tolerates; unresponsive servers count as already failed. Covers the meta groups
 * and replicated streams that are available now. An R1 stream never survives its server, and is counted separately.
 */
export interface Resilience {
  /** Servers that respond and are not in lame duck mode. */
  readonly responding: number;
  /** Any this many of them can fail without stopping anything; equals `answering` if there is nothing to stop. */
  readonly survives: number;
  readonly metas: readonly MetaResilience[];
  /** Available R1 streams, which stop with their server. */
  readonly single: number;
  readonly zones: readonly ZoneResilience[];
  /** Meta groups whose votes are unknown; such streams are `uncertain` in the summary. */
  readonly metasNotKnown: number;
}

interface MetaResilience {
  readonly domain: DomainName;
  readonly survives: number;
  readonly of: number;
}

export interface ZoneResilience {
  /** The tag key, or `cluster`. */
  readonly kind: string;
  /** The number of zones. */
  readonly of: number;
  /** Zones whose failure stops something, worst first. */
  readonly stopping: readonly (Pick<Zone, 'name'> & { readonly streams: number; readonly metas: number })[];
}

/** The rows to evaluate; streams may come in one set or several. */
export interface ResilienceInput {
  readonly servers: readonly ServerModel[];
  readonly metas: readonly MetaGroup[];
  readonly streams: readonly StreamRows[];
}

export function resilience({ servers, metas, streams }: ResilienceInput): Resilience {
  const groups = streams.flatMap((rows) => failureGroups(rows));
  const replicated = groups.filter(({ single }) => !single);
  const votes = metaFailureGroups(metas, servers);
  const responding = servers.filter(({ presence }) => isInService(presence)).length;
  const survives = [...replicated, ...votes].reduce(
    (least, { spare, voters }) => (spare < voters.length ? Math.min(least, spare) : least),
    responding,
  );
  return {
    responding,
    survives,
    metas: votes.map(({ domain, spare, of }) => ({ domain, survives: spare, of })),
    single: groups.reduce((sum, group) => (group.single ? sum + group.streams.length : sum), 0),
    zones: zoneKinds(servers).map(({ kind, zones }) => ({
      kind,
      of: zones.length,
      stopping: stoppingZones(zones, replicated, votes),
    })),
    metasNotKnown: metas.filter(({ quorum }) => quorum.have === null).length,
  };
}

export interface MetaFailureGroup extends Voters, Pick<FailureGroup, 'spare'> {
  readonly domain: DomainName;
  readonly of: number;
}

/** The meta groups that have a quorum. */
export function metaFailureGroups(
  metas: readonly MetaGroup[],
  servers: readonly ServerModel[],
): readonly MetaFailureGroup[] {
  const byName = new Map(servers.map((server) => [server.name, server]));
  return metas.flatMap((meta) => {
    const vote = metaVote(meta, byName);
    if (vote === null || vote.have < vote.need) return [];
    return [{ ...vote, domain: meta.domain, of: meta.quorum.of, spare: spareVotes(vote) }];
  });
}

function stoppingZones(zones: readonly Zone[], groups: readonly FailureGroup[], metas: readonly MetaFailureGroup[]) {
  return zones
    .map(({ name, servers }) => {
      const lost: ReadonlySet<ServerName> = new Set(servers);
      const stops = (group: Voters) => stopsWithout(group, lost);
      const streams = groups.reduce((sum, group) => (stops(group) ? sum + group.streams.length : sum), 0);
      return { name, streams, metas: metas.filter(stops).length };
    })
    .filter(({ streams, metas: stopped }) => streams + stopped > 0)
    .sort((a, b) => b.metas - a.metas || b.streams - a.streams || (a.name < b.name ? -1 : 1));
}
