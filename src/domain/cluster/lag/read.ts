import type { ServerName } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { withBlindPeriods } from './blind-periods.ts';
import { lagValueOf, type LagHistory } from './history.ts';
import type { LagSeries } from './lag-model.ts';

const nothing = new Float64Array(0);

/**
 * A replica's history, with a gap for each blind period. One that never lagged has no series: it has been in sync since
 * its account was first seen.
 */
export function readSeries(history: LagHistory, stream: StreamModel, server: ServerName): LagSeries {
  const { key, account, accountName, name } = stream;
  const series = history.of(key, server);
  const points = series
    ? withBlindPeriods(series.times(), series.values(), history.blind.times)
    : series === undefined
      ? neverBehind(history, stream, server)
      : { times: nothing, values: nothing };
  return { stream: key, account, accountName, name, server, kept: series !== null, ...points };
}

function neverBehind(history: LagHistory, stream: StreamModel, server: ServerName) {
  const replica = stream.replicas.find((other) => other.server === server);
  const since = history.inSyncSince(stream, server);
  if (since === null || !replica || lagValueOf(replica.store) !== 0) return { times: nothing, values: nothing };
  return withBlindPeriods([since], [0], history.blind.times);
}

/** Changes whenever the result of {@link readSeries} would. */
export function seriesVersion(history: LagHistory, stream: StreamModel, server: ServerName): string {
  const series = history.of(stream.key, server);
  const replica = stream.replicas.find((other) => other.server === server);
  const own = series
    ? series.version
    : series === null
      ? 'dropped'
      : replica && lagValueOf(replica.store) === 0
        ? 'even'
        : '';
  return `${history.blind.version} ${own}`;
}
