import { keepIdentity, sameItems } from '#domain/base/equality.ts';
import type { ConsumerKey, StreamKey } from '#domain/base/ids.ts';
import type { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { consumerList, type ConsumerList } from '#domain/cluster/trends/consumer-list.ts';
import type { ConsumerRow } from '#domain/cluster/trends/consumer-row.ts';
import { consumersBehind, type ConsumersBehind } from '#domain/cluster/trends/consumers-behind.ts';
import type { TrendHistory } from '#domain/cluster/trends/history.ts';
import { rowTrendOf, trendOf } from '#domain/cluster/trends/read.ts';
import type { RowTrend, Trend, TrendKind, TrendQuery } from '#domain/cluster/trends/trend.ts';
import { atMostOne, noRows } from '#engine/session/engine-view.ts';
import type { TopicReaders } from '#engine/session/module.ts';
import { Reads } from '#engine/session/reads.ts';

/** Rates, storage and backlog over time: their history, and the parts that are on screen. */
export class TrendView {
  readonly history: TrendHistory;
  readonly #trends = new Reads<Trend | null>();
  readonly #rows = new Reads<ReadonlyMap<string, RowTrend>>();
  readonly #consumers = new Reads<ConsumerList>();
  readonly #behind = new Reads<ConsumersBehind>();

  constructor(
    history: TrendHistory,
    private readonly balances: BalanceBook,
  ) {
    this.history = history;
  }

  readonly topics: TopicReaders = {
    trend: (model, { trend }) => atMostOne(trend && this.trend(model, trend)),
    rowTrends: (model, { trend }) => (trend ? this.rows(model, trend) : noRows),
    consumerList: (model, { stream }) => this.consumers(model, stream),
    consumersBehind: (model) => atMostOne(this.behind(model)),
  };

  /** Forgets what is no longer watched. */
  update(): void {
    for (const reads of [this.#trends, this.#rows, this.#consumers, this.#behind]) reads.dropUnwanted();
  }

  trend(model: ClusterModel, query: TrendQuery): Trend | null {
    const key = JSON.stringify(query);
    return this.#trends.get(key, [this.history.version], () => trendOf(this.history, model, query));
  }

  /** The trend of each row in the list of a kind. */
  rows(model: ClusterModel, { kind, range }: TrendQuery): ReadonlyMap<string, RowTrend> {
    return this.#rows.get(JSON.stringify([kind, range]), [this.history.version], (known) => {
      const rows = new Map<string, RowTrend>();
      for (const id of idsOf(model, kind))
        rows.set(id, keepIdentity(known?.get(id), rowTrendOf(this.history, kind, id, range)));
      return known && sameItems([...known.values()], [...rows.values()]) ? known : rows;
    });
  }

  consumers(model: ClusterModel, stream: StreamKey | undefined): ReadonlyMap<ConsumerKey, ConsumerRow> {
    return this.#consumers.get(
      stream ?? '',
      [this.history.version, this.history.behind.version, model.consumers],
      (known) => consumerList(this.history, this.balances, model, stream, known),
    ).rows;
  }

  behind(model: ClusterModel): ConsumersBehind {
    const all = this.consumers(model, undefined);
    return this.#behind.get('', [all], () => consumersBehind(all.values()));
  }
}

function idsOf({ accounts, servers, streams, consumers }: ClusterModel, kind: TrendKind): Iterable<string> {
  return kind === 'cluster'
    ? ['']
    : { account: accounts, server: servers, stream: streams, consumer: consumers }[kind].keys();
}
