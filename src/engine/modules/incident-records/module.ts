import type { IncidentRecord } from '#domain/cluster/incidents/incident.ts';
import { advanceIncidents, emptyIncidentLog, incidentsOf } from '#domain/cluster/incidents/log.ts';
import { selectIncident } from '#domain/cluster/incidents/select.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { oncePer } from '#lib/once-per.ts';
import type { EngineModule, TopicReaders, TopicSource } from '#engine/session/module.ts';
import { Reads } from '#engine/session/reads.ts';

const none: readonly IncidentRecord[] = [];

/** The incidents of a cluster or of an account, from one model to the next. */
export class IncidentRecords implements TopicSource {
  log = emptyIncidentLog;
  readonly #reads = new Reads<ReadonlyMap<string, IncidentRecord>>();
  /** An ended incident is searched once for each query, however often the open one changes. */
  readonly #selectors = new Reads<(incident: IncidentRecord) => readonly IncidentRecord[]>();

  /** `earlier`: those from before the first model. */
  constructor(private readonly earlier = () => none) {}

  readonly topics: TopicReaders = { incidentRecords: (_, { history = {} }) => this.#select(history) };

  update(model: ClusterModel): void {
    this.log = advanceIncidents(this.log, model);
    this.dropUnwanted();
  }

  dropUnwanted(): void {
    this.#reads.dropUnwanted();
    this.#selectors.dropUnwanted();
  }

  #select(query: HistoryQuery): ReadonlyMap<string, IncidentRecord> {
    const key = JSON.stringify(query);
    const earlier = this.earlier();
    const select = this.#selectors.get(key, [], () => oncePer((one: IncidentRecord) => selectIncident(one, query)));
    return this.#reads.get(key, [this.log.ended, this.log.open, earlier], () => {
      const selected = [...earlier, ...incidentsOf(this.log)].flatMap(select);
      return new Map(selected.map((one) => [String(one.id), one]));
    });
  }
}

export class IncidentRecordsModule extends IncidentRecords implements EngineModule {
  constructor() {
    super(() => none);
  }
}
