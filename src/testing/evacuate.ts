import {
  evacuationClusterOf,
  type Evacuation,
  type EvacuationCluster,
  type EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import { domainName, serverName } from '#domain/base/ids.ts';
import type { ClusterModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { at, type TestCluster } from './builders.ts';
import { modelOf } from './replay.ts';

const hub = domainName('');

/** The engine's state for an evacuation of n1 that has just started. */
export function aRun(change: Partial<EvacuationRun> = {}): EvacuationRun {
  return {
    server: serverName('n1'),
    domain: hub,
    pace: 'paced',
    state: { kind: 'running' },
    startedAt: at(0),
    streams: [],
    sent: [],
    failed: [],
    stepDowns: 0,
    askedAll: false,
    ...change,
  };
}

export interface EvacuationFixture extends Evacuation {
  readonly cluster: EvacuationCluster;
}

/** The evacuation of n1 as derived from these servers' state. */
export function evacuationOf(cluster: TestCluster, run: EvacuationRun | null = null): EvacuationFixture {
  return evacuationIn(modelOf(cluster.poll(0), 100), run);
}

export function evacuationIn(model: ClusterModel, run: EvacuationRun | null = null): EvacuationFixture {
  const cluster = evacuationClusterOf(model);
  return { cluster, ...evacuation(cluster, serverName('n1'), hub, run) };
}

/** The same with some rows changed. */
export function changed(
  cluster: EvacuationCluster,
  servers: Readonly<Record<string, Partial<ServerModel>>>,
  streams: Readonly<Record<string, Partial<StreamModel>>> = {},
): EvacuationCluster {
  return {
    ...cluster,
    servers: cluster.servers.map((server) => ({ ...server, ...servers[server.name] })),
    streams: cluster.streams.map((stream) => ({ ...stream, ...streams[stream.name] })),
  };
}
