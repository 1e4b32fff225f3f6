import type { AccountId } from '#domain/base/ids.ts';
import type { BalanceBook } from '#domain/cluster/balance/book.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { TrendHistory } from '#domain/cluster/trends/history.ts';
import type { RowTrend, Trend, TrendQuery } from '#domain/cluster/trends/trend.ts';
import { TrendView } from './trend-view.ts';

/** No account, stream or consumer has this id. */
const nothing = '';

/** One account's part of a history. Its cluster is the account, and it has no servers. */
export class TenantTrends extends TrendView {
  readonly #account: AccountId;
  /** Unchanged trends keep their identity. */
  readonly #whole = new WeakMap<Trend, Trend>();

  constructor(history: TrendHistory, balances: BalanceBook, account: AccountId) {
    super(history, balances);
    this.#account = account;
  }

  override trend(model: ClusterModel, { kind, id, range }: TrendQuery): Trend | null {
    if (kind === 'server') return null;
    if (kind === 'cluster') return this.#asWhole(super.trend(model, { kind: 'account', id: this.#account, range }));
    const own: ReadonlyMap<string, unknown> = {
      account: model.accounts,
      stream: model.streams,
      consumer: model.consumers,
    }[kind];
    return super.trend(model, { kind, id: own.has(id) ? id : nothing, range });
  }

  override rows(model: ClusterModel, query: TrendQuery): ReadonlyMap<string, RowTrend> {
    if (query.kind === 'server') return new Map();
    return super.rows(model, query.kind === 'cluster' ? { ...query, kind: 'account' } : query);
  }

  /** A cluster's shares would be those of its accounts in the rate. */
  #asWhole(trend: Trend | null): Trend | null {
    if (trend === null) return null;
    const whole = this.#whole.get(trend) ?? { ...trend, shares: [] };
    this.#whole.set(trend, whole);
    return whole;
  }
}
