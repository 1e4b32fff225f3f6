import { keepIdentity, sameItems } from '../../../domain/base/equality';
import type { ConsumerKey, StreamKey } from '../../../domain/base/ids';
import type { BalanceBook } from '../../../domain/cluster/balance/book';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { consumerList, type ConsumerList } from '../../../domain/cluster/trends/consumer-list';
import type { ConsumerRow } from '../../../domain/cluster/trends/consumer-row';
import { consumersBehind, type ConsumersBehind } from '../../../domain/cluster/trends/consumers-behind';
import type { TrendHistory } from '../../../domain/cluster/trends/history';
import { rowTrendOf, trendOf } from '../../../domain/cluster/trends/read';
import type { RowTrend, Trend, TrendKind, TrendQuery } from '../../../domain/cluster/trends/trend';
import { atMostOne, noRows } from '../../session/engine-view';
import type { TopicReaders } from '../../session/module';

/** What has been read from the history, for as long as a page asks for it. */
class Reads<Value> {
  readonly #reads = new Map<string, { sources: readonly unknown[]; value: Value; isWanted: boolean }>();

  /** Reads again only if one of the sources has changed. */
  get(key: string, sources: readonly unknown[], read: (known: Value | undefined) => Value): Value {
    const known = this.#reads.get(key);
    const isCurrent = known?.sources.every((source, index) => source === sources[index]);
    const value = known && isCurrent ? known.value : read(known?.value);
    this.#reads.set(key, { sources, value, isWanted: true });
    return value;
  }

  /** Every watch asks once for each model. */
  dropUnwanted(): void {
    for (const [key, read] of this.#reads) {
      if (!read.isWanted) this.#reads.delete(key);
      read.isWanted = false;
    }
  }
}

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
    const key = `${query.kind} ${query.range} ${query.id}`;
    return this.#trends.get(key, [this.history.version], () => trendOf(this.history, model, query));
  }

  /** The trend of each row in the list of a kind. */
  rows(model: ClusterModel, { kind, range }: TrendQuery): ReadonlyMap<string, RowTrend> {
    return this.#rows.get(`${kind} ${range}`, [this.history.version], (known) => {
      const rows = new Map<string, RowTrend>();
      for (const id of idsOf(model, kind))
        rows.set(id, keepIdentity(known?.get(id), rowTrendOf(this.history, kind, id, range)));
      return known && sameItems([...known.values()], [...rows.values()]) ? known : rows;
    });
  }

  consumers(model: ClusterModel, stream: StreamKey | undefined): ReadonlyMap<ConsumerKey, ConsumerRow> {
    return this.#consumers.get(stream ?? '', [this.history.version, model.consumers], (known) =>
      consumerList(this.history, this.balances, model, stream, known),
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
