import { approximate } from '#domain/base/count.ts';
import type { FindingRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { Counters, minute, perMinute } from './counters.ts';
import { serversRule, type Judged, type ServerVerdict } from './servers-rule.ts';

/** Peaks are normal, so all of these but the connection limit must last for `load-for`. */
export function loadRules(): readonly FindingRule[] {
  return [
    serversRule('memoryHigh', memoryHigh),
    serversRule('cpuHigh', cpuHigh),
    serversRule('connectionsNearLimit', connectionsNearLimit),
    diskWait(),
    apiErrors(),
    varzRate('clientsStalled', 'stalledClients', 'stalls-per-minute'),
    varzRate('connectionChurn', 'totalConnections', 'connects-per-minute'),
  ];
}

/** `GOMEMLIMIT` is a goal of the garbage collector, which a process exceeds if it needs the memory. */
function memoryHigh({ server: { load }, varz, threshold, reaches }: Judged): ServerVerdict {
  if (load === null || varz === null) return 'unknown';
  const [used, limit] = [approximate(load.memory), approximate(varz.memoryLimit ?? 0)];
  const share = used / limit;
  if (limit === 0 || !reaches(share, 'memory-warn')) return 'good';
  return {
    code: 'memoryHigh',
    severity: share >= threshold('memory-critical') ? 'P2' : 'P3',
    weight: share,
    values: { used: { bytes: used }, limit: { bytes: limit } },
    holdFor: threshold('load-for'),
  };
}

function cpuHigh({ server: { load }, varz, threshold, reaches }: Judged): ServerVerdict {
  if (load === null || varz === null) return 'unknown';
  const cores = Math.min(load.cores, varz.maxProcs ?? Infinity);
  const share = Math.min(1, load.cpu / 100 / cores);
  if (cores === 0 || !reaches(share, 'cpu-warn')) return 'good';
  const values = { share: { share }, cores };
  return { code: 'cpuHigh', severity: 'P3', weight: share, values, holdFor: threshold('load-for') };
}

function connectionsNearLimit({ server: { load }, varz, threshold, reaches }: Judged): ServerVerdict {
  if (load === null || varz === null) return 'unknown';
  const limit = varz.maxConnections === 'unlimited' ? 0 : approximate(varz.maxConnections);
  const share = load.connections / limit;
  if (limit === 0 || !reaches(share, 'connections-warn')) return 'good';
  const severity = share >= threshold('connections-critical') ? 'P2' : 'P3';
  return { code: 'connectionsNearLimit', severity, weight: share, values: { used: load.connections, limit } };
}

/** Operations only queue, and count here, while `max_concurrent_io` others are under way. */
function diskWait(): FindingRule {
  const counters = new Counters();
  return serversRule('diskWait', ({ server, varz, threshold, reaches }) => {
    if (varz === null) return 'unknown';
    if (varz.diskWait === null) return 'good';
    const growth = counters.read(server, Math.round(varz.diskWait), varz.asOf, 0);
    if (growth === null) return 'unknown';
    const waiting = growth.by / growth.within;
    if (!reaches(waiting, 'disk-waiters')) return 'good';
    const values = { waiting: Math.round(waiting) };
    return { code: 'diskWait', severity: 'P3', weight: waiting, values, holdFor: threshold('load-for') };
  });
}

/** Some errors are normal: clients ask for a stream or consumer before they create it. */
function apiErrors(): FindingRule {
  const [errorCounters, requestCounters] = [new Counters(), new Counters()];
  return serversRule('apiErrors', ({ server, threshold, reaches }) => {
    const { totals, totalsAt } = server;
    if (totals === null || totalsAt === null) return 'unknown';
    const errors = errorCounters.read(server, totals.apiErrors, totalsAt, minute);
    const requests = requestCounters.read(server, totals.apiTotal, totalsAt, minute);
    if (errors === null || requests === null) return 'unknown';
    const [rate, share] = [perMinute(errors), Math.min(1, errors.by / Math.max(1, requests.by))];
    if (!reaches(rate, 'api-errors-per-minute') || !reaches(share, 'api-errors-share')) return 'good';
    const values = { rate, share: { share } };
    return { code: 'apiErrors', severity: 'P3', weight: rate, values, holdFor: threshold('load-for') };
  });
}

/** Advice on a counter that grows fast. */
function varzRate(
  code: 'clientsStalled' | 'connectionChurn',
  counter: 'stalledClients' | 'totalConnections',
  limit: 'stalls-per-minute' | 'connects-per-minute',
): FindingRule {
  const counters = new Counters();
  return serversRule(code, ({ server, varz, threshold, reaches }) => {
    const growth = varz && counters.read(server, varz[counter] ?? 0, varz.asOf, 0);
    if (growth === null) return 'unknown';
    const rate = perMinute(growth);
    if (!reaches(rate, limit)) return 'good';
    return { code, severity: 'advice', weight: rate, values: { rate }, holdFor: threshold('load-for') };
  });
}
