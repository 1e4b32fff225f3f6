import type { StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ClusterModel, MetaGroup, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { conditionMark } from '#domain/cluster/model/health.ts';
import { isNotResponding } from '#domain/cluster/model/presence.ts';
import { isStuck } from '#domain/cluster/raft/leadership.ts';
import { metaLosses, type AffectedMeta, type AffectedServer, type AffectedStream } from './incident.ts';

/** Everything that an incident has touched so far, each at its worst. */
export interface IncidentImpact {
  readonly servers: readonly AffectedServer[];
  readonly metas: readonly AffectedMeta[];
  readonly streams: ReadonlyMap<StreamKey, StreamImpact>;
}

export interface StreamImpact extends AffectedStream {
  readonly wasUnavailable: boolean;
}

export const noImpact: IncidentImpact = { servers: [], metas: [], streams: new Map() };

/** Bounds an incident that lasts for months while streams come and go. */
const maxAffectedStreams = 50_000;

/** Whether anything is down right now. */
export function hasTrouble({ summary, metas, now }: ClusterModel): boolean {
  return (
    summary.unresponsive.length + summary.unreachable + summary.noQuorum + summary.leaderless > 0 ||
    [...metas.values()].some(({ leadership }) => isStuck(leadership, now))
  );
}

/** What a model shows to be affected. */
export function impactOf({ servers, metas, streams, now }: ClusterModel): IncidentImpact {
  const affected = new Map<StreamKey, StreamImpact>();
  for (const stream of streams.values()) {
    const { key, accountName } = stream;
    const wasUnavailable = isUnavailable(stream);
    if (wasUnavailable || lacksServer(stream)) affected.set(key, { key, accountName, wasUnavailable });
  }
  return {
    servers: [...servers.values()]
      .filter(({ presence }) => isNotResponding(presence))
      .map(({ name, presence }) => ({ name, announced: presence.kind === 'silent' && presence.announced !== null })),
    metas: [...metas.values()].flatMap((meta) => lossOf(meta, now)),
    streams: affected,
  };
}

/** Returns `known` itself if `fresh` adds nothing to it. */
export function addImpact(known: IncidentImpact, fresh: IncidentImpact): IncidentImpact {
  const servers = fresh.servers.filter(({ name }) => !known.servers.some((server) => server.name === name));
  const metas = fresh.metas.filter((meta) => !known.metas.some((other) => covers(other, meta)));
  const streams = [...fresh.streams].filter(([key, { wasUnavailable }]) => {
    const before = known.streams.get(key);
    return before ? wasUnavailable && !before.wasUnavailable : known.streams.size < maxAffectedStreams;
  });
  if (servers.length + metas.length + streams.length === 0) return known;
  return {
    servers: [...known.servers, ...servers],
    metas: [...known.metas.filter((meta) => !metas.some((other) => covers(other, meta))), ...metas],
    streams: new Map([...known.streams, ...streams]),
  };
}

/** Whether everything that was down is known to be back, removed or deleted. */
export function hasRecovered({ servers, metas, streams }: IncidentImpact, model: ClusterModel): boolean {
  const isLed = ({ leadership }: Pick<MetaGroup, 'leadership'>) => leadership.kind === 'led';
  // What a model lacks is only gone if a leader has named all peers, or if all streams have been read.
  const hasAllServers = model.summary.unnamedPeers.length === 0 && [...model.metas.values()].every(isLed);
  const hasAllStreams = model.summary.reading === null;
  return (
    servers.every(({ name }) => {
      const server = model.servers.get(name);
      return server ? server.presence.kind === 'answering' : hasAllServers;
    }) &&
    metas.every(({ domain }) => {
      const meta = model.metas.get(domain);
      return !meta || isLed(meta);
    }) &&
    [...streams.values()].every(({ key, wasUnavailable }) => {
      const stream = model.streams.get(key);
      return !wasUnavailable || (stream ? isLed(stream.group) : hasAllStreams);
    })
  );
}

export function isUnavailable({ health }: StreamModel): boolean {
  return conditionMark[health] === 'crit';
}

/** A stream that is degraded for another reason is not part of the incident. */
function lacksServer({ health, replicas }: StreamModel): boolean {
  const isAvailable = health === 'reduced' || health === 'electing';
  return isAvailable && replicas.some(({ presence }) => isNotResponding(presence));
}

function lossOf({ domain, leadership }: MetaGroup, now: LocalMs): readonly AffectedMeta[] {
  if (leadership.kind === 'noQuorum') return [{ domain, loss: 'quorum' }];
  return leadership.kind === 'electing' ? [{ domain, loss: isStuck(leadership, now) ? 'leader' : 'election' }] : [];
}

function covers(worse: AffectedMeta, other: AffectedMeta): boolean {
  return worse.domain === other.domain && metaLosses.indexOf(worse.loss) >= metaLosses.indexOf(other.loss);
}
