import { useEffect, useMemo, useState } from 'react';
import type { ActivityRow } from '../domain/actions/audit/activity';
import type { AuditEntry } from '../domain/actions/audit/entry';
import type { EvacuationRun } from '../domain/actions/evacuation/evacuation';
import { streamPlace, type ServerName, type StreamKey } from '../domain/base/ids';
import type { LocalMs } from '../domain/base/time';
import { toStaleIncident, type IncidentRecord } from '../domain/cluster/incidents/incident';
import { toStaleLeaderHistory, type LeaderHistory } from '../domain/cluster/meta/leader-history';
import type { ConsumerModel, MetaGroup, ServerModel, StreamModel } from '../domain/cluster/model/cluster-model';
import { toStaleConsumer, toStaleMeta, toStaleServer, toStaleStream } from '../domain/cluster/model/stale-model';
import type { ClusterRow } from '../engine/protocol';
import { useEngine } from './engine-context';
import type { TopicListing } from './row-store';
import { useStaleness } from './use-engine-state';
import { useLateMark, useLateMarks } from './use-late-marks';
import { eachOf, useSelected, useStaleIfEngineLost, whole } from './use-topic';

/** For rows that describe a period: while the engine is lost, whatever is open was last seen at the time of the last model. */
function useUnseenIfEngineLost<Row>(
  listing: TopicListing<Row>,
  toStale: (row: Row, lastSeen: LocalMs) => Row,
): TopicListing<Row> {
  const isLost = useStaleness() === 'engine';
  const lastSeen = useSelected('cluster', {}, ({ rows }) => (isLost ? rows[0]?.now : undefined));
  return useMemo(
    () => (lastSeen === undefined ? listing : { ...listing, rows: listing.rows.map((row) => toStale(row, lastSeen)) }),
    [lastSeen, listing, toStale],
  );
}

const toStaleServers = eachOf(toStaleServer);
const toStaleStreams = eachOf(toStaleStream);
const toStaleConsumers = eachOf(toStaleConsumer);
const toStaleCluster = (row: ClusterRow): ClusterRow => ({
  ...row,
  link: row.link === 'live' ? 'stale' : row.link,
  metas: row.metas.map(toStaleMeta),
});

/** The overall cluster state. `null` until the first model. */
export function useCluster(): ClusterRow | null {
  const row = useSelected('cluster', {}, (listing) => listing.rows[0] ?? null);
  return useStaleIfEngineLost<ClusterRow | null>(row, toStaleCluster);
}

const storeOf = ({ rows }: TopicListing<ClusterRow>) => rows[0]?.store ?? null;

/** Whether the cluster has been identified, and with it the browser's stored data for it. */
export function useIsRecognised(): boolean {
  return useSelected('cluster', {}, storeOf) !== null;
}

/**
 * Key of the page's stored data for this specific cluster. `null`: not known yet, so nothing is shown or stored. An
 * engine that replaces a lost one has to identify the cluster again. Until then the key stays, and so does whatever is
 * open.
 */
export function useStoreKey(): string | null {
  const store = useSelected('cluster', {}, storeOf);
  const [last, setLast] = useState(store);
  if (store !== null && store !== last) setLast(store);
  return store ?? last;
}

export function useServers(): TopicListing<ServerModel> {
  return useStaleIfEngineLost(useSelected('servers', {}, whole), toStaleServers);
}

/** One server by name. `null`: not in the model. `undefined`: there is no model yet. */
export function useServer(name: ServerName): ServerModel | null | undefined {
  const row = useSelected('servers', {}, (listing) =>
    listing.loaded ? (listing.rows.find((server) => server.name === name) ?? null) : undefined,
  );
  return useStaleIfEngineLost<ServerModel | null | undefined>(row, toStaleServer);
}

export interface StreamListing extends TopicListing<StreamModel> {
  /** More are on their way, so a stream that is not listed may still exist. */
  readonly isReading: boolean;
}

/** Not `loaded` until there is a stream, or it is known that there is none. */
export function useStreams(isWanted = true): StreamListing {
  const { rows, loaded } = useStaleIfEngineLost(useSelected('streams', isWanted ? {} : null, whole), toStaleStreams);
  // The cluster's row can say that all are read before the last of them have reached the page.
  const isReading = useSelected(
    'cluster',
    {},
    (cluster) => !loaded || cluster.rows[0]?.summary.reading !== null || rows.length < streamCountOf(cluster),
  );
  const [isKnown, setKnown] = useState(rows.length > 0 || !isReading);
  if (!isKnown && (rows.length > 0 || !isReading)) setKnown(true);
  return useMemo(() => ({ rows, loaded: loaded && isKnown, isReading }), [rows, loaded, isKnown, isReading]);
}

/** A table draws its first screenful over a few frames (ms). */
const screenfulDrawTime = 150;

const streamCountOf = ({ rows }: TopicListing<ClusterRow>) => rows[0]?.summary.streams ?? 0;

/**
 * The streams for the list, and until they are loaded its first screenful, or `null` if that is not there yet either.
 * The rest is requested once that is drawn, so that it does not delay it.
 */
export function useStreamList(): StreamListing & { readonly first: readonly StreamModel[] | null } {
  const [wantsAll, setWantsAll] = useState(useEngine().rows('streams').listing.getState().loaded);
  const all = useStreams(wantsAll);
  const first = useStaleIfEngineLost(useSelected('firstStreams', all.loaded ? null : {}, whole), toStaleStreams);
  const hasMore = useSelected('cluster', {}, streamCountOf) > first.rows.length;
  useEffect(() => {
    if (!first.loaded) return;
    const timer = setTimeout(() => setWantsAll(true), hasMore ? screenfulDrawTime : 0);
    return () => clearTimeout(timer);
  }, [first.loaded, hasMore]);
  return { ...all, ...useLateMarks(all), first: first.rows.length > 0 ? first.rows : null };
}

const noMetas: readonly MetaGroup[] = [];

/**
 * The rows that failure impact is computed from. This watches all streams, so use it only while servers are selected.
 */
export function useFailureImpactRows() {
  const servers = useServers().rows;
  const metas = useCluster()?.metas ?? noMetas;
  return { servers, metas, streams: useStreams() };
}

/** One stream by key. `null`: not in the model. `undefined`: its account has not been read yet. */
export function useStream(key: StreamKey): StreamModel | null | undefined {
  const count = useSelected('cluster', {}, streamCountOf);
  const row = useSelected(
    'streams',
    {},
    ({ rows, loaded }) =>
      rows.find((stream) => stream.key === key) ?? (loaded && rows.length >= count ? null : undefined),
  );
  const { account } = streamPlace(key);
  const isBeingRead = useSelected('cluster', {}, ({ rows }) =>
    rows.some(({ accounts, summary }) => {
      const known = accounts.find(({ id }) => id === account);
      return known === undefined ? summary.reading !== null : known.streams === 'reading';
    }),
  );
  return useStaleIfEngineLost<StreamModel | null | undefined>(
    useLateMark(row === null && isBeingRead ? undefined : row),
    toStaleStream,
  );
}

/** The consumers of one stream, or none for `null`. The engine polls the stream's details while this is mounted. */
export function useConsumers(stream: StreamKey | null): TopicListing<ConsumerModel> {
  return useStaleIfEngineLost(useLateMarks(useSelected('consumers', stream && { stream }, whole)), toStaleConsumers);
}

/** The consumers of all streams. The engine polls every account's details while this is mounted. */
export function useAllConsumers(): TopicListing<ConsumerModel> {
  return useStaleIfEngineLost(useSelected('consumers', {}, whole), toStaleConsumers);
}

/** The leader history of each meta group. */
export function useLeaderships(): TopicListing<LeaderHistory> {
  return useUnseenIfEngineLost(useSelected('leaderships', {}, whole), toStaleLeaderHistory);
}

/** The engine's current or most recent evacuation, or `null` if there is none. */
export function useEvacuationRun(): EvacuationRun | null {
  return useSelected('evacuation', {}, (listing) => listing.rows[0] ?? null);
}

/** Actions requested from this browser, unordered. */
export function useAudit(): TopicListing<AuditEntry> {
  return useSelected('audit', {}, whole);
}

/** The timeline, in the engine's order. */
export function useActivity(): TopicListing<ActivityRow> {
  return useSelected('activity', {}, whole);
}

/** The latest incidents, unordered. */
export function useIncidentRecords(): TopicListing<IncidentRecord> {
  return useUnseenIfEngineLost(useSelected('incidentRecords', {}, whole), toStaleIncident);
}
