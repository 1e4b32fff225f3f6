import type { EvacuationRun } from '../domain/actions/evacuation/evacuation';
import type { LocalMs } from '../domain/base/time';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import type { Observation } from '../domain/replies/observation';
import { Lazy } from './lazy';
import { Activity } from './modules/activity/activity';
import { FailedMessages } from './modules/activity/failed-messages';
import type { EngineView } from './modules/cluster/cluster-row';
import type { IncidentView } from './modules/incident-records/module';
import type { LagView } from './modules/lag/lag-view';
import { LeadershipView } from './modules/leaderships/module';
import type { TrendView } from './modules/trends/trend-view';

export interface SessionHistoryDeps {
  /** When the session started. */
  readonly since: LocalMs;
  /** The evacuation that this session drives or drove. */
  readonly evacuation: () => EvacuationRun | undefined;
  /** Replaces the cluster's trends. */
  readonly trends?: TrendView | undefined;
  /** A part has been loaded. */
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

type HistoryTopics = Pick<
  EngineView,
  'activity' | 'failedMessages' | 'leaderships' | 'incidentRecords' | 'evacuation' | 'lag' | 'lagHistory' | 'trends'
>;

const noEntries: ReadonlyMap<string, never> = new Map<string, never>();

/** What a session remembers beyond the current model. */
export class SessionHistory {
  readonly since: LocalMs;
  readonly activity = new Activity();
  readonly failedMessages = new FailedMessages();
  readonly leaderships = new LeadershipView();
  /** These three are loaded right after the first model, which does not wait for them. */
  readonly lag: Lazy<LagView>;
  readonly incidents: Lazy<IncidentView>;
  readonly trends: Lazy<TrendView>;
  /** The unfinished evacuation of an earlier run. Nothing drives it. */
  earlierEvacuation: EvacuationRun | null = null;
  readonly #ownEvacuation: SessionHistoryDeps['evacuation'];

  constructor({ since, evacuation, trends, onChange, onError }: SessionHistoryDeps) {
    this.since = since;
    this.#ownEvacuation = evacuation;
    this.lag = new Lazy(async () => new (await import('./modules/lag/lag-view')).LagView(), onChange, onError);
    this.incidents = new Lazy(
      async () => new (await import('./modules/incident-records/module')).IncidentView(),
      onChange,
      onError,
    );
    this.trends = new Lazy(
      async () => trends ?? new (await import('./modules/trends/trend-view')).TrendView(),
      onChange,
      onError,
    );
  }

  get evacuation(): EvacuationRun | null {
    return this.#ownEvacuation() ?? this.earlierEvacuation;
  }

  observe(observation: Observation): void {
    this.activity.observe(observation);
    this.leaderships.observe(observation);
  }

  compare(next: ClusterModel, previous: ClusterModel | null): void {
    this.activity.compare(next, previous);
    this.activity.evacuation(this.#ownEvacuation(), next.now);
    this.leaderships.compare(next);
    this.lag.get()?.observe(next);
    this.incidents.get()?.observe(next);
    this.trends.get()?.observe(next);
  }

  topics(model: ClusterModel): HistoryTopics {
    const { evacuation } = this;
    const lag = this.lag.get();
    return {
      activity: this.activity.rows,
      failedMessages: this.failedMessages,
      leaderships: this.leaderships.rows,
      incidentRecords: this.incidents.get()?.rows ?? noEntries,
      evacuation: evacuation ? new Map([['', evacuation]]) : noEntries,
      trends: this.trends.get(),
      lag: () => lag?.board(model) ?? null,
      lagHistory: (stream) => lag?.series(model, stream) ?? noEntries,
    };
  }
}
