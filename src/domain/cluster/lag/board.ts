import { approximate } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { lagSpans } from './downsample.ts';
import type { LagHistory } from './history.ts';
import type { LagBoard, LagRow } from './lag-model.ts';

export const maxLagRows = 200;

/** Builds the lag board from a model. Pure, apart from reading the history. */
export function lagBoard(model: ClusterModel, history: LagHistory, use = history.use): LagBoard {
  const rows: LagRow[] = [];
  let replicaCount = 0;
  let behind = 0;
  let unknown = 0;
  for (const stream of model.streams.values()) {
    if (stream.replicas.length < 2) continue;
    replicaCount += stream.replicas.length;
    for (const replica of stream.replicas) {
      const { server } = replica;
      if (server === null) continue;
      const size = messageLagOf(replica);
      if (size === null) unknown += 1;
      else if (size > 0) behind += 1;
      if (size !== 0 || wasBehind(history, stream, server, model)) rows.push(rowOf(history, stream, replica, server));
    }
  }
  const worst = rows.sort(worstFirst);
  const { startedAt } = history;
  const more = Math.max(0, worst.length - maxLagRows);
  return { rows: worst.slice(0, maxLagRows), behind, unknown, more, replicaCount, use, startedAt };
}

/** The lag in messages, exact or as an upper bound; `null` if unknown. */
export function messageLagOf({ store }: Pick<ReplicaModel, 'store'>): number | null {
  switch (store.kind) {
    case 'leader':
    case 'complete':
      return 0;
    case 'behind':
    case 'atMost':
      return approximate(store.messages);
    case 'unknown':
      return null;
  }
}

/** Sorts by known lag, largest first; then replicas with unknown lag; then those that lagged earlier. */
export function worstFirst(a: LagRow, b: LagRow): number {
  return (
    rankOf(b) - rankOf(a) ||
    (messageLagOf(b) ?? 0) - (messageLagOf(a) ?? 0) ||
    (b.peak?.messages ?? 0) - (a.peak?.messages ?? 0) ||
    order(a.accountName, b.accountName) ||
    order(a.name, b.name) ||
    order(a.server, b.server)
  );
}

function rankOf(row: LagRow): number {
  const size = messageLagOf(row);
  if (size === null) return 1;
  return size > 0 ? 2 : 0;
}

function order(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function wasBehind(history: LagHistory, { key }: StreamModel, server: ServerName, { now }: ClusterModel): boolean {
  const series = history.of(key, server);
  return !!series && series.peak.value > 0 && series.lastAt >= now - lagSpans.full;
}

function rowOf(history: LagHistory, stream: StreamModel, replica: ReplicaModel, server: ServerName): LagRow {
  const { key, domain, account, accountName, name } = stream;
  const { role, presence, mark, store, log, asOf } = replica;
  const series = history.of(key, server);
  const peak = series && series.peak.value > 0 ? series.peak : null;
  return {
    stream: key,
    domain,
    account,
    accountName,
    name,
    server,
    role,
    presence,
    mark,
    store,
    log,
    peak: peak && { messages: peak.value, at: localMs(peak.at) },
    since: series?.since == null || store.kind === 'unknown' ? null : localMs(series.since),
    kept: series !== null,
    asOf,
  };
}
