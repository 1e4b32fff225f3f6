import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { TrendHistory } from '#domain/cluster/trends/history.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { BalancesModule } from '#engine/modules/balances/module.ts';
import { ConsumerTimesModule } from '#engine/modules/consumer-times/module.ts';
import { TenantTrends } from './tenant-trends.ts';
import { TrendView } from './trend-view.ts';

export class TrendsModule implements EngineModule {
  readonly history: TrendHistory;
  readonly topics: TopicReaders;
  readonly #view: TrendView;

  constructor(private readonly context: Pick<ModuleContext, 'tenancy' | 'collector' | 'modules' | 'engine'>) {
    const { behind } = context.modules.get(ConsumerTimesModule);
    this.history = new TrendHistory(context.engine.history !== null, behind.book);
    const balances = context.modules.get(BalancesModule).book;
    const account = context.tenancy?.account.id;
    this.#view =
      account === undefined ? new TrendView(this.history, balances) : new TenantTrends(this.history, balances, account);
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
}
