import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { FailureLedger } from '#domain/failures/ledger.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';
import { Activity } from './activity.ts';
import { ClientActivity } from './client-activity.ts';
import { EventReader } from './event-reader.ts';

/** The timeline, and the messages that consumers have given up on. */
export class ActivityModule implements EngineModule {
  readonly activity = new Activity();
  readonly failures = new FailureLedger();
  readonly clients: ClientActivity;
  readonly #reader = new EventReader(this.activity.log);

  constructor(private readonly context: ModuleContext) {
    const { activity, failures } = this;
    this.clients = new ClientActivity({ ...context, history: { since: context.since, activity, failures } });
  }

  readonly topics: TopicReaders = {
    activity: (_, { history }) => this.#reader.select(this.activity.rows, history),
    advisoryCoverage: () => this.clients.coverage(),
  };

  observe(observation: Observation): void {
    this.activity.observe(observation);
  }

  update(model: ClusterModel, previous: ClusterModel | null): void {
    this.activity.compare(model, previous);
    this.activity.log.archive.expire(model.now);
    this.#reader.update();
    this.clients.see(model, this.context.collector.ownConnections);
  }
}
