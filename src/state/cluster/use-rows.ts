import { useState } from 'react';
import type { ClusterRow } from '#contract/features/cluster.ts';
import { type ServerName } from '#domain/base/ids.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { toStaleMeta, toStaleServer } from '#domain/cluster/model/stale-model.ts';
import type { TopicListing } from '#state/engine/row-store.ts';
import { useRow, useRows, useSelected, useStaleIfEngineLost } from '#state/engine/use-topic.ts';

const toStaleCluster = (row: ClusterRow): ClusterRow => ({
  ...row,
  link: row.link === 'live' ? 'stale' : row.link,
  metas: row.metas.map(toStaleMeta),
});

/** The overall cluster state. `null` until the first model. */
export function useCluster(): ClusterRow | null {
  return useRow('cluster', {}, toStaleCluster);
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
  return useRows('servers', {}, toStaleServer);
}

/** One server by name. `null`: not in the model. `undefined`: there is no model yet. */
export function useServer(name: ServerName): ServerModel | null | undefined {
  const row = useSelected('servers', {}, (listing) =>
    listing.loaded ? (listing.rows.find((server) => server.name === name) ?? null) : undefined,
  );
  return useStaleIfEngineLost<ServerModel | null | undefined>(row, toStaleServer);
}
