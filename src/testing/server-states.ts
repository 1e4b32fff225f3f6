import type { Thresholds } from '#domain/session/installation/thresholds.ts';
import { serverMs } from '#domain/base/time.ts';
import type { JszTotals } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { HealthError, VarzReply } from '#domain/replies/servers.ts';
import type { ServerLoad } from '#domain/replies/statsz.ts';
import { aCluster, at, clockSkew, type TestCluster } from './builders.ts';
import type { PolledMoment } from './rule-table.ts';

export const three = aCluster().withServers('n1', 'n2', 'n3');

/** How `n3` differs from an idle, healthy server. */
export interface Reported {
  readonly cluster?: TestCluster;
  readonly totals?: Partial<JszTotals>;
  readonly load?: Partial<ServerLoad>;
  readonly varz?: Partial<VarzReply>;
  readonly errors?: readonly Partial<HealthError>[];
  /** How far its clock is ahead, in ms. */
  readonly ahead?: number;
  /** The servers that report this. Default: `n3`. */
  readonly on?: readonly string[];
  readonly events?: readonly Observation[];
  readonly thresholds?: Thresholds;
}

export function varzOf(cluster: TestCluster, name: string, ms: number, change: Partial<VarzReply> = {}): VarzReply {
  return {
    ...{ server: cluster.info(name, ms), started: serverMs(at(cluster.server(name).started) + clockSkew) },
    ...{ configLoaded: null, configDigest: null, systemAccount: null, meta: null },
    ...{ maxPayload: 1_048_576, maxConnections: 65_536, connections: 3, totalConnections: 3 },
    ...{
      cores: 4,
      maxProcs: 4,
      memoryLimit: null,
      requiresAuth: true,
      listeners: [],
      certificates: [],
    },
    ...{ slowConsumers: 0, slowLinks: { routes: 0, gateways: 0, leafs: 0 }, stalledClients: 0, diskWait: 0 },
    expiringOperators: [],
    syncInterval: 'always',
    settings: new Map([['max_payload', '1048576']]),
    ...change,
  };
}

/** A state for the rule table, with HEALTHZ in each poll and VARZ once a minute. */
export function reporting(given: Reported | ((ms: number, elapsed: number) => Reported) = {}) {
  const read = (ms: number, elapsed: number) => (typeof given === 'function' ? given(ms, elapsed) : given);
  return (ms: number, elapsed: number): PolledMoment => {
    const reported = read(ms, elapsed);
    const { cluster = three, on = ['n3'], errors = [], events = [], thresholds = {} } = reported;
    const polled = cluster.poll(ms).map((one) => ('reply' in one && isOf(one, on) ? changed(one, reported) : one));
    const health = cluster.up.map((name) => cluster.healthOf(name, ms + 30, ...(on.includes(name) ? errors : [])));
    const age = elapsed % 60_000;
    const { varz } = read(ms - age, elapsed - age);
    const value = cluster.up.map((name) => varzOf(cluster, name, ms - age, on.includes(name) ? varz : {}));
    return {
      observations: [...polled, ...health, ...events],
      sources: { thresholds, varz: { value, asOf: at(ms - age) } },
    };
  };
}

function isOf({ reply }: Extract<Observation, { reply: unknown }>, names: readonly string[]): boolean {
  return names.includes(reply.server.name);
}

function changed(one: Observation, { totals, load, ahead = 0 }: Reported): Observation {
  if (one.kind === 'placement') return { ...one, reply: { ...one.reply, totals: { ...one.reply.totals, ...totals } } };
  if (one.kind !== 'statsz') return one;
  const server = { ...one.reply.server, time: serverMs(one.reply.server.time + ahead) };
  return { ...one, reply: { ...one.reply, server, load: { ...one.reply.load, ...load } } };
}

export const n3Dead = reporting({ cluster: three.kill('n3') });

export const linkDown = (ms: number): PolledMoment => ({
  observations: [{ kind: 'link', at: at(ms), link: 'reconnecting' }],
});
