import { LagHistory } from '../../../domain/cluster/lag/history';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import type { EngineModule, TopicSource } from '../../session/module';
import { LagView } from './lag-view';

export class LagModule implements EngineModule {
  readonly history = new LagHistory();
  readonly topics = new LagView(this.history).topics;

  update(model: ClusterModel): void {
    this.history.observe(model);
  }

  forTenant(): TopicSource {
    return new LagView(this.history, ({ streams }) => this.history.store.useOf(streams.keys()));
  }
}
