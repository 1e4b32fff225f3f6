import type { BalanceBook } from '../../../domain/cluster/balance/book';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import { TrendHistory } from '../../../domain/cluster/trends/history';
import type { WatchedTopic } from '../../serving/watch-board';
import type { EngineModule, ModuleContext, TenantContext, TopicReaders } from '../../session/module';
import { BalancesModule } from '../balances/module';
import { TenantTrends } from './tenant-trends';
import { TrendView } from './trend-view';

export class TrendsModule implements EngineModule {
  readonly history: TrendHistory;
  readonly topics: TopicReaders;
  readonly #balances: BalanceBook;
  readonly #view: TrendView;

  constructor(private readonly context: Pick<ModuleContext, 'tenancy' | 'collector' | 'modules' | 'engine'>) {
    this.history = new TrendHistory(context.engine.history !== null);
    this.#balances = context.modules.get(BalancesModule).book;
    const account = context.tenancy?.account.id;
    this.#view = account === undefined ? new TrendView(this.history, this.#balances) : this.forTenant({ account });
    this.topics = this.#view.topics;
  }

  update(model: ClusterModel): void {
    this.history.observe(model);
    this.#view.update();
  }

  poll(watches: readonly WatchedTopic[]): void {
    this.context.collector.setConsumerList(
      watches.some(({ topic, filter }) => topic === 'consumerList' && !filter.stream),
    );
  }

  forTenant({ account }: Pick<TenantContext, 'account'>): TrendView {
    return new TenantTrends(this.history, this.#balances, account);
  }
}
