import type { Collector } from '#collect/collector.ts';
import type { IntakeRecording } from '#collect/intake/recording.ts';
import type { TopicName, Topics } from '#contract/contract.ts';
import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { Clock } from '#domain/base/clock.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import type { ClusterFacts } from '#domain/cluster/facts/facts.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import { isReadOnlyUser } from '#domain/session/access/rights.ts';
import type { TopicFilter } from '#engine/protocol.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import type { WatchedTopic } from '#engine/serving/watch-board.ts';
import type { ClusterStorage } from '#engine/storage/cluster-storage.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';
import type { TopicRows } from './engine-view.ts';
import type { ModelHost } from './model-host.ts';
import type { SessionDeps } from './session-deps.ts';

/** One feature of the engine. A session creates its modules once it has signed in. */
export interface EngineModule extends TopicSource {
  readonly operations?: Partial<OpHandlers>;
  observe?(observation: Observation): void;
  /** Has the collector poll what is on screen. Called whenever that or the model changes. */
  poll?(watches: readonly WatchedTopic[]): void;
  stop?(): void;
}

export interface TopicSource {
  /** Called with each model, after the modules that this one asks for in its constructor. */
  update?(model: ClusterModel, previous: ClusterModel | null): void;
  readonly topics?: TopicReaders;
  /** For the headline of every screen. */
  readonly problems?: ProblemCount | null;
  /** Its rules have run often enough to find them. */
  readonly hasJudged?: boolean;
}

/** Each gives its topic's rows by stable key, or `null` while they are unknown. Unchanged rows keep their identity. */
export type TopicReaders = {
  readonly [Topic in TopicName]?: (model: ClusterModel, filter: TopicFilter) => TopicRows<Topics[Topic]> | null;
};

export interface TenantContext {
  readonly account: AccountId;
  /** What the account's latest model was made from. */
  readonly facts: () => ClusterFacts;
}

/** What a session gives its modules. */
export interface ModuleContext extends Pick<SessionDeps, 'engine' | 'transport' | 'request' | 'tenancy' | 'onError'> {
  readonly clock: Clock;
  /** When the session started. */
  readonly since: LocalMs;
  readonly clusterName: string;
  readonly collector: Collector;
  readonly recording: IntakeRecording;
  readonly host: ModelHost;
  readonly storage: ClusterStorage;
  readonly modules: Modules;
  readonly model: () => ClusterModel;
  readonly identity: () => Identity;
  /** The user, if it once saw this whole cluster and no longer does. */
  readonly demotedUser: () => string | undefined;
  /** `null` while it is uncertain which cluster the model is of. */
  readonly documents: () => ClusterDocuments | null;
  /** Call when rows have changed without a new model. */
  readonly onChange: () => void;
}

export type ModuleClass<Module extends EngineModule = EngineModule> = new (context: ModuleContext) => Module;

/** The modules of one session, each after those that it depends on. */
export class Modules {
  readonly all: EngineModule[] = [];
  readonly context: ModuleContext;

  constructor(kinds: readonly ModuleClass[], context: Omit<ModuleContext, 'modules'>) {
    this.context = { ...context, modules: this };
    for (const kind of kinds) this.get(kind);
  }

  get<Module extends EngineModule>(Kind: ModuleClass<Module>): Module {
    const known = this.all.find((module): module is Module => module instanceof Kind);
    if (known) return known;
    const module = new Kind(this.context);
    this.all.push(module);
    return module;
  }
}

/** Who changes what Conclave itself stores; `null` if this engine or this user is read-only. */
export function editorOf({ engine, request, identity }: ModuleContext, page: QueryingPage, allowsReadOnly = false) {
  const user = identity();
  if (engine.commands === null || (!allowsReadOnly && (request.readOnly === true || isReadOnlyUser(user)))) return null;
  return { name: page.service?.person ?? user.userName ?? user.user };
}

/** Someone else runs the cluster and Conclave, and nothing is stored. */
export function isFramedTenant({ tenancy, request }: Pick<ModuleContext, 'tenancy' | 'request'>): boolean {
  return tenancy !== undefined && request.asTenant === true;
}
