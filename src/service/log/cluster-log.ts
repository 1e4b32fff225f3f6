import type { Cancel } from '#domain/base/clock.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ClusterSession } from '#service/cluster-session.ts';
import type { Terminal } from '#service/terminal.ts';
import { ConnectionLog } from './connection-log.ts';
import { IncidentLogger } from './incident-logger.ts';

const lookEvery: DurationMs = 1000;

/** Logs a cluster's outages and incidents until it is cancelled. */
export function logCluster(session: ClusterSession, terminal: Terminal): Cancel {
  const { holder } = session;
  const connection = new ConnectionLog(terminal, (problem) => session.explain(problem));
  const incidents = new IncidentLogger(terminal);
  const timer = setInterval(() => {
    connection.observe(holder.status, holder.engine.clock.now());
    const rows = holder.view?.rows('incidents');
    if (rows) incidents.observe(rows);
  }, lookEvery);
  return () => clearInterval(timer);
}
