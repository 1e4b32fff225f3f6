import { useCallback, useMemo, useState, useSyncExternalStore } from 'react';
import type { AuditEntry } from '../domain/actions/audit/entry';
import type { EvacuationRun } from '../domain/actions/evacuation/evacuation';
import { streamPlace, type ServerName, type StreamKey } from '../domain/base/ids';
import type { LagBoard, LagSeries } from '../domain/cluster/lag/lag-model';
import { toStaleLagBoard } from '../domain/cluster/lag/stale-lag-board';
import type { LeaderHistory } from '../domain/cluster/meta/leader-history';
import type { ActivityRow } from '../domain/cluster/model/activity';
import type { ConsumerModel, MetaGroup, ServerModel, StreamModel } from '../domain/cluster/model/cluster-model';
import { toStaleConsumer, toStaleMeta, toStaleServer, toStaleStream } from '../domain/cluster/model/stale-model';
import type { RaftLog } from '../domain/cluster/raft-log/raft-log';
import { toStaleRaftLog } from '../domain/cluster/raft-log/stale-raft-log';
import { toStaleTopology } from '../domain/cluster/topology/stale-topology';
import type { TopologyModel } from '../domain/cluster/topology/topology-model';
import type { ClusterRow, TopicName, Topics } from '../engine/protocol';
import { useEngine } from './engine-context';
import type { TopicListing } from './row-store';
import { useStaleness } from './use-engine-state';

/** `null` for a stream: nothing is watched, and there is nothing. */
function useSelected<Topic extends TopicName, Part>(
  topic: Topic,
  stream: StreamKey | null | undefined,
  select: (listing: TopicListing<Topics[Topic]>) => Part,
): Part {
  const client = useEngine();
  const subscribe = useCallback(
    (listener: () => void) =>
      stream === null ? notWatched : client.subscribe(topic, stream === undefined ? {} : { stream }, listener),
    [client, topic, stream],
  );
  return useSyncExternalStore(subscribe, () =>
    select(stream === null ? nothing : client.rows(topic, stream === undefined ? {} : { stream }).listing.getState()),
  );
}

const nothing = { rows: [], loaded: false } as const;
const notWatched = () => undefined;

const whole = <Row>(listing: TopicListing<Row>) => listing;

/**
 * While the engine is lost its last rows stay, but nobody knows any more how things are. A link that is down needs no
 * such thing: the engine itself says so in each row.
 */
function useStaleIfEngineLost<Part>(part: Part, toStale: (part: NonNullable<Part>) => Part): Part {
  const isLost = useStaleness() === 'engine';
  return useMemo(() => (isLost && part != null ? toStale(part) : part), [isLost, part, toStale]);
}

const eachOf =
  <Row>(toStale: (row: Row) => Row) =>
  (listing: TopicListing<Row>): TopicListing<Row> => ({ ...listing, rows: listing.rows.map(toStale) });
const toStaleServers = eachOf(toStaleServer);
const toStaleStreams = eachOf(toStaleStream);
const toStaleConsumers = eachOf(toStaleConsumer);
const toStaleCluster = (row: ClusterRow): ClusterRow => ({
  ...row,
  link: row.link === 'live' ? 'stale' : row.link,
  metas: row.metas.map(toStaleMeta),
});

/** State of the cluster as a whole; `null` until the first picture. */
export function useCluster(): ClusterRow | null {
  const row = useSelected('cluster', undefined, (listing) => listing.rows[0] ?? null);
  return useStaleIfEngineLost<ClusterRow | null>(row, toStaleCluster);
}

const storeOf = ({ rows }: TopicListing<ClusterRow>) => rows[0]?.store ?? null;

/** Whether it is known which cluster this is, and so what the browser keeps of it. */
export function useIsRecognised(): boolean {
  return useSelected('cluster', undefined, storeOf) !== null;
}

/**
 * Key for what the page keeps of this very cluster; `null`: not yet known, so nothing is shown or kept. An engine that was lost
 * is followed by one that has to find out again: until then the key stays, and with it what is open.
 */
export function useStoreKey(): string | null {
  const store = useSelected('cluster', undefined, storeOf);
  const [last, setLast] = useState(store);
  if (store !== null && store !== last) setLast(store);
  return store ?? last;
}

export function useServers(): TopicListing<ServerModel> {
  return useStaleIfEngineLost(useSelected('servers', undefined, whole), toStaleServers);
}

/** One server by name. `null`: not in the picture; `undefined`: there is no picture yet. */
export function useServer(name: ServerName): ServerModel | null | undefined {
  const row = useSelected('servers', undefined, (listing) =>
    listing.loaded ? (listing.rows.find((server) => server.name === name) ?? null) : undefined,
  );
  return useStaleIfEngineLost<ServerModel | null | undefined>(row, toStaleServer);
}

export function useStreams(): TopicListing<StreamModel> {
  return useStaleIfEngineLost(useSelected('streams', undefined, whole), toStaleStreams);
}

const noMetas: readonly MetaGroup[] = [];

/** All that the loss of servers is counted from. Streams are asked for by it: to be used only while servers are chosen. */
export function useFailureImpactRows() {
  const servers = useServers().rows;
  const metas = useCluster()?.metas ?? noMetas;
  return { servers, metas, streams: useStreams() };
}

/** One stream by key. `null`: not in the picture; `undefined`: its account has not been read yet. */
export function useStream(key: StreamKey): StreamModel | null | undefined {
  const row = useSelected('streams', undefined, (listing) =>
    listing.loaded ? (listing.rows.find((stream) => stream.key === key) ?? null) : undefined,
  );
  const { account } = streamPlace(key);
  const isBeingRead = useSelected('cluster', undefined, ({ rows }) =>
    rows.some(({ accounts }) => accounts.some(({ id, streams }) => id === account && streams === 'reading')),
  );
  return useStaleIfEngineLost<StreamModel | null | undefined>(
    row === null && isBeingRead ? undefined : row,
    toStaleStream,
  );
}

/** Consumers of one stream; the engine asks for its details while this is mounted. `null`: of none. */
export function useConsumers(stream: StreamKey | null): TopicListing<ConsumerModel> {
  return useStaleIfEngineLost(useSelected('consumers', stream, whole), toStaleConsumers);
}

/** Consumers of all streams; the engine asks every account for its details while this is mounted. */
export function useAllConsumers(): TopicListing<ConsumerModel> {
  return useStaleIfEngineLost(useSelected('consumers', undefined, whole), toStaleConsumers);
}

/** How the servers are joined; the engine asks for it while this is mounted. `null` until the first picture. */
export function useTopology(): TopologyModel | null {
  const row = useSelected('topology', undefined, (listing) => listing.rows[0] ?? null);
  return useStaleIfEngineLost<TopologyModel | null>(row, toStaleTopology);
}

/** Where the copies of a stream are in their Raft log; the engine asks while this is mounted. `null`: not yet known. */
export function useRaftLog(stream: StreamKey): RaftLog | null {
  const row = useSelected('raftLog', stream, (listing) => listing.rows[0] ?? null);
  return useStaleIfEngineLost<RaftLog | null>(row, toStaleRaftLog);
}

/** Copies that are behind, the worst first; `null` until the first picture. */
export function useLagBoard(): LagBoard | null {
  const row = useSelected('lag', undefined, (listing) => listing.rows[0] ?? null);
  return useStaleIfEngineLost<LagBoard | null>(row, toStaleLagBoard);
}

/** How far behind over time: the copies of a stream, else the worst of the board. */
export function useLagHistory(stream?: StreamKey): TopicListing<LagSeries> {
  return useSelected('lagHistory', stream, whole);
}

/** Who led each meta group since this page looks. */
export function useLeaderships(): TopicListing<LeaderHistory> {
  return useSelected('leaderships', undefined, whole);
}

/** The evacuation that the engine drives, or drove last; `null`: none. */
export function useEvacuationRun(): EvacuationRun | null {
  return useSelected('evacuation', undefined, (listing) => listing.rows[0] ?? null);
}

/** Changes that were asked for from this browser, in no order. */
export function useAudit(): TopicListing<AuditEntry> {
  return useSelected('audit', undefined, whole);
}

/** The time line, in the engine's order. */
export function useActivity(): TopicListing<ActivityRow> {
  return useSelected('activity', undefined, whole);
}
