import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { ok } from '#lib/result.ts';
import { notAvailable, type OpHandlers } from '#engine/serving/op-server.ts';
import { atMostOne, noRows } from '#engine/session/engine-view.ts';
import {
  editorOf,
  isFramedTenant,
  type EngineModule,
  type ModuleContext,
  type TopicReaders,
} from '#engine/session/module.ts';
import { ActivityModule } from '#engine/modules/activity/module.ts';
import { ExpectedView } from './expected-view.ts';

export class ExpectedModule implements EngineModule {
  readonly list: ExpectedView;

  constructor(private readonly context: ModuleContext) {
    const { modules, collector, host } = context;
    const { activity } = modules.get(ActivityModule);
    this.list = new ExpectedView({
      ...context,
      activity: () => activity.rows,
      freshModel: async (accounts) => {
        for (const account of accounts) await collector.freshAccount({ account, withAllConsumers: true });
        host.flush();
        return host.model;
      },
    });
  }

  readonly topics: TopicReaders = {
    expectedStatus: () => (isFramedTenant(this.context) ? noRows : this.list.status && atMostOne(this.list.status)),
    expectedAssets: () => this.list.rows(),
  };

  readonly operations: Partial<OpHandlers> = {
    editExpected: async (edit, { page }) => {
      const editor = editorOf(this.context, page);
      return editor ? ok(await this.list.edit(edit, editor.name)) : notAvailable;
    },
  };

  update(model: ClusterModel): void {
    this.list.observe(model);
  }
}
