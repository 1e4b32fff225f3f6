import { approximate } from '#domain/base/count.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { ClusterModel, ReplicaModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { shownMarkOf } from '#domain/cluster/model/marks.ts';
import { lagSpans } from './downsample.ts';
import type { LagHistory } from './history.ts';
import type { LagBoard, LagRow } from './lag-model.ts';

export const maxLagRows = 200;

/** Builds the lag board from a model. Pure, apart from reading the history. */
export function lagBoard(model: ClusterModel, history: LagHistory, use = history.use): LagBoard {
  const rows: LagRow[] = [];
  let replicaCount = 0;
  const counts = { damaged: 0, behind: 0, unknown: 0 };
  for (const stream of model.streams.values()) {
    if (stream.replicas.length < 2) continue;
    replicaCount += stream.replicas.length;
    for (const replica of stream.replicas) {
      const { server } = replica;
      if (server === null) continue;
      const standing = lagStandingOf(replica);
      if (standing !== 'inSync') counts[standing] += 1;
      if (standing !== 'inSync' || wasBehind(history, stream, server, model))
        rows.push(rowOf(history, stream, replica, server));
    }
  }
  const worst = rows.sort(worstFirst);
  const { startedAt } = history;
  const more = Math.max(0, worst.length - maxLagRows);
  return { rows: worst.slice(0, maxLagRows), ...counts, more, replicaCount, use, startedAt };
}

/** Worst first. */
const standings = ['damaged', 'behind', 'unknown', 'inSync'] as const;

/** What the board, its headline and each server's row count a replica as. */
export function lagStandingOf(replica: Pick<ReplicaModel, 'store' | 'isDamaged'>): (typeof standings)[number] {
  if (replica.isDamaged) return 'damaged';
  const messages = messageLagOf(replica);
  // A bound of 0 says only that nothing was written since the replica last reported.
  if (messages === null || (messages === 0 && replica.store.kind === 'atMost')) return 'unknown';
  return messages > 0 ? 'behind' : 'inSync';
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

/** Sorts damaged replicas first; then by known lag, largest first; then replicas with unknown lag; then those that lagged earlier. */
export function worstFirst(a: LagRow, b: LagRow): number {
  return (
    rankOf(a) - rankOf(b) ||
    (messageLagOf(b) ?? 0) - (messageLagOf(a) ?? 0) ||
    (b.peak?.messages ?? 0) - (a.peak?.messages ?? 0) ||
    order(a.accountName, b.accountName) ||
    order(a.name, b.name) ||
    order(a.server, b.server)
  );
}

function rankOf(row: LagRow): number {
  return standings.indexOf(lagStandingOf(row));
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
  const { role, presence, isDamaged, store, log, asOf } = replica;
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
    mark: shownMarkOf(replica),
    store,
    ...(isDamaged && { isDamaged }),
    log,
    peak: peak && { messages: peak.value, at: localMs(peak.at) },
    since: series?.since == null || store.kind === 'unknown' ? null : localMs(series.since),
    kept: series !== null,
    asOf,
  };
}
