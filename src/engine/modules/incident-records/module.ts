import type { IncidentRecord } from '../../../domain/cluster/incidents/incident';
import {
  advanceIncidents,
  emptyIncidentLog,
  incidentsOf,
  type IncidentLog,
} from '../../../domain/cluster/incidents/log';
import type { ClusterModel } from '../../../domain/cluster/model/cluster-model';

/** The cluster's incidents, from one model to the next. */
export class IncidentView {
  #log = emptyIncidentLog;
  #rows: ReadonlyMap<string, IncidentRecord> = new Map();

  /** The map keeps its identity while nothing changes. */
  get rows(): ReadonlyMap<string, IncidentRecord> {
    return this.#rows;
  }

  get log(): IncidentLog {
    return this.#log;
  }

  set log(log: IncidentLog) {
    if (log.ended !== this.#log.ended || log.open !== this.#log.open)
      this.#rows = new Map(incidentsOf(log).map((incident) => [String(incident.id), incident]));
    this.#log = log;
  }

  observe(model: ClusterModel): void {
    this.log = advanceIncidents(this.#log, model);
  }
}
