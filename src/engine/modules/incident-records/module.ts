import type { IncidentRecord } from '../../../domain/cluster/incidents/incident';
import {
  advanceIncidents,
  emptyIncidentLog,
  incidentsOf,
  type IncidentLog,
} from '../../../domain/cluster/incidents/log';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';
import type { EngineModule, TopicReaders, TopicSource } from '../../session/module';

/** The cluster's incidents, from one model to the next. */
export class IncidentRecordsModule implements EngineModule {
  #log = emptyIncidentLog;
  #rows: ReadonlyMap<string, IncidentRecord> = new Map();

  readonly topics: TopicReaders = { incidentRecords: () => this.#rows };

  get log(): IncidentLog {
    return this.#log;
  }

  set log(log: IncidentLog) {
    if (log.ended !== this.#log.ended || log.open !== this.#log.open)
      this.#rows = new Map(incidentsOf(log).map((incident) => [String(incident.id), incident]));
    this.#log = log;
  }

  forTenant(): TopicSource {
    return new IncidentRecordsModule();
  }

  update(model: ClusterModel): void {
    this.log = advanceIncidents(this.#log, model);
  }
}
