import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { advanceIncidents as advanceLog, emptyIncidentLog, incidentsOf } from '#domain/cluster/incidents/log.ts';
import { advanceIncidents, type Incidents } from './incident-board.ts';
import { timesOf, withOutageTimes } from './outage-times.ts';

it('an incident has the beginning and the end of its outage, although it is resolved later', () => {
  const three = aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']);
  const phases = [three, three.kill('n3'), three.restart('n3', 31_000)];
  const replay = new Replay();
  let log = emptyIncidentLog;
  let incidents: Incidents = new Map();
  for (const [index, cluster] of phases.flatMap((one) => Array.from({ length: 8 }, () => one)).entries()) {
    const model = replay.then(index * 2000 + 100, cluster.poll(index * 2000));
    log = advanceLog(log, model);
    incidents = withOutageTimes(advanceIncidents(incidents, replay.findings, model), incidents, incidentsOf(log));
  }
  const [record] = incidentsOf(log);
  const incident = incidents.get('serverDown:n3')!;
  expect(timesOf(incident)).toEqual({ begin: record!.begin.at, end: record!.end!.at });
  expect(incident.resolvedAt).toBeGreaterThan(record!.end!.at);
});
