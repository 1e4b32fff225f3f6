import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { localMs, type LocalMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { BlindPeriod } from './blind-periods.ts';
import { gap } from './downsample.ts';
import { lagValueOf, type InSyncReplicas, type LagHistory } from './history.ts';
import type { LagSeriesBuffer } from './series.ts';

/** A lag history as plain data. */
export interface SavedLag {
  readonly startedAt: LocalMs;
  /** Nothing is known from then on. */
  readonly until: LocalMs;
  readonly blind: readonly BlindPeriod[];
  /** Most important first, so that the list can be cut anywhere. */
  readonly entries: Iterable<SavedSeries | SavedInSync>;
}

interface SavedSeries {
  readonly stream: StreamKey;
  readonly server: ServerName;
  /** Pairs of the time since the previous point (the first: since 1970) and the value. */
  readonly points: readonly number[];
}

interface SavedInSync extends Omit<InSyncReplicas, 'until'> {
  readonly stream: StreamKey;
}

/** `null`: nothing has been recorded. The entries are read from the history as they are iterated. */
export function saveLag(history: LagHistory, until: LocalMs): SavedLag | null {
  const { startedAt, blind } = history;
  return startedAt === null ? null : { startedAt, until, blind: blind.times, entries: entriesOf(history) };
}

function* entriesOf(history: LagHistory): Generator<SavedSeries | SavedInSync> {
  const worstFirst = history.store.all().sort((a, b) => b.series.score - a.series.score);
  for (const { stream, server, series } of worstFirst) yield { stream, server, points: pointsOf(series) };
  for (const row of history.streams()) {
    const servers = inSyncWithoutSeries(history, row);
    const since = Math.max(...servers.map((server) => history.inSyncSince(row, server) ?? Infinity));
    if (Number.isFinite(since)) yield { stream: row.key, servers, since: localMs(since) };
  }
}

function pointsOf(series: LagSeriesBuffer): readonly number[] {
  const [times, values] = [series.times(), series.values()];
  const points: number[] = [];
  for (const [index, time] of times.entries()) points.push(time - (times[index - 1] ?? 0), values[index] ?? gap);
  return points;
}

function inSyncWithoutSeries(history: LagHistory, { key, replicas }: StreamModel): readonly ServerName[] {
  if (replicas.length < 2) return [];
  return replicas.flatMap(({ server, store }) =>
    server !== null && lagValueOf(store) === 0 && history.of(key, server) === undefined ? [server] : [],
  );
}

/** Puts a saved history before what has been recorded since `since`, with a blind period between the two. */
export function restoreLag(history: LagHistory, saved: SavedLag, since: LocalMs, now: LocalMs): void {
  // If the clock went back, what seems to lie in the future is dropped.
  const until = localMs(Math.min(saved.until, since));
  if (saved.startedAt >= until) return;
  const { store } = history;
  const inSync = new Map<StreamKey, InSyncReplicas>();
  const earlier = new Map<StreamKey, Map<ServerName, readonly LagStep[]>>();
  const put = (stream: StreamKey, server: ServerName, steps: readonly LagStep[]) =>
    earlier.set(stream, (earlier.get(stream) ?? new Map<ServerName, readonly LagStep[]>()).set(server, steps));
  for (const entry of saved.entries) {
    if ('points' in entry) put(entry.stream, entry.server, stepsUntil(entry.points, until));
    else if (entry.since < until) {
      const { stream, servers } = entry;
      inSync.set(stream, { servers, since: entry.since, until });
      for (const server of servers) if (store.get(stream, server)) put(stream, server, [[entry.since, 0]]);
    }
  }
  const current = new Map(history.streams().map((row) => [row.key, row]));
  for (const [stream, replicas] of earlier) {
    for (const [server, before] of replicas) {
      const own = store.get(stream, server);
      const after = own ? stepsOf(own) : stepsWithoutSeries(history, current.get(stream), server);
      // A replica that was in sync and is again, or has not been reported yet, needs no point: the blind period shows.
      const staysInSync = before.at(-1)?.[1] === 0 && (after[0]?.[1] ?? 0) === 0;
      const steps = [...before, ...(staysInSync ? [] : [[until, gap] as const]), ...after];
      const worth = steps.reduce((peak, [, value]) => Math.max(peak, value), 0);
      const series = store.begin(stream, server, worth, now);
      for (const [at, value] of steps) {
        // Making room may evict this very series.
        if (series && store.get(stream, server) === series) store.append(series, at, value, own?.bound ?? 0, now);
      }
    }
  }
  const blind = saved.blind
    .filter(({ from }) => from < until)
    .map(({ from, to }) => ({ from, to: Math.min(to ?? until, until) }));
  history.resume(saved.startedAt, [...blind, { from: until, to: history.startedAt }], inSync, now);
}

/** A value, and the time from which it applies. */
type LagStep = readonly [at: number, value: number];

function stepsUntil(points: readonly number[], until: LocalMs): readonly LagStep[] {
  const steps: LagStep[] = [];
  let at = 0;
  for (let index = 0; index < points.length; index += 2) {
    at += points[index] ?? 0;
    if (at < until) steps.push([at, points[index + 1] ?? gap]);
  }
  return steps;
}

function stepsOf(series: LagSeriesBuffer): readonly LagStep[] {
  const values = series.values();
  return [...series.times()].map((at, index) => [at, values[index] ?? gap]);
}

/** Such a replica has been in sync or unknown for all of this run. */
function stepsWithoutSeries(history: LagHistory, row: StreamModel | undefined, server: ServerName): readonly LagStep[] {
  const replica = row?.replicas.find((other) => other.server === server);
  const since = row ? history.inSyncSince(row, server) : null;
  return replica && since !== null ? [[since, lagValueOf(replica.store) === 0 ? 0 : gap]] : [];
}
