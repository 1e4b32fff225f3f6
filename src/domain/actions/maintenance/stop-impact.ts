import type { ServerName } from '#domain/base/ids.ts';
import { failureImpactOf, type FailureImpactCluster } from '#domain/cluster/failure-impact/failure-impact.ts';
import type { ConsumerModel, ServerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isLasting } from '#domain/cluster/model/consumer-plan.ts';
import { isInService, isResponding } from '#domain/cluster/model/presence.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import type { NamedConsumer, NamedStream } from './checklist.ts';

/** What is unavailable while one server is down. */
export interface StopImpact {
  readonly streams: readonly StreamModel[];
  /** Durable and long-lived consumers that stop although their stream does not. */
  readonly consumers: readonly ConsumerModel[];
  readonly stopsMeta: boolean;
  /** `false`: there may be more. */
  readonly isComplete: boolean;
}

/** The same without the rows, which a page already has. */
export interface NamedImpact extends Pick<StopImpact, 'stopsMeta' | 'isComplete'> {
  readonly streams: readonly NamedStream[];
  readonly consumers: readonly NamedConsumer[];
}

/** Before the stop this is a forecast, and after it the state. */
export function stopImpactOf(
  cluster: EvacuationCluster,
  consumers: readonly ConsumerModel[],
  { name, domain }: ServerModel,
): StopImpact {
  const isHere = ({ replicas }: StreamModel | ConsumerModel) => replicas.some(({ server }) => server === name);
  const streams = cluster.streams.filter(isHere);
  const lasting = consumers.filter((one) => isLasting(one) && isHere(one));
  const impact = failureImpactOf({ ...cluster, streams, consumers: lasting }, [name]);
  const stopping = [...impact.streams.stops, ...impact.streams.without];
  const stopped = new Set(stopping.map(({ key }) => key));
  const { stops = [], without = [], notKnown = [] } = impact.consumers ?? {};
  return {
    streams: stopping,
    consumers: [...stops, ...without].filter(({ stream }) => !stopped.has(stream)),
    stopsMeta: impact.metas.some((meta) => meta.domain === domain && meta.fate === 'stops'),
    isComplete: impact.streams.notKnown.length + notKnown.length === 0 && areAssetsRead(cluster, consumers, name),
  };
}

/** Whether the streams on this server are known, and their consumers. A server that responds reports all of its own. */
export function areAssetsRead(
  { accounts, streams, servers }: EvacuationCluster,
  consumers: readonly ConsumerModel[],
  name: ServerName,
): boolean {
  const responds = servers.some((server) => server.name === name && isResponding(server.presence));
  const read = new Set(consumers.map(({ stream }) => stream));
  const here = streams.filter(({ replicas }) => replicas.some(({ server }) => server === name));
  return (
    accounts.every((account) => account.streams === 'complete' || (account.streams === 'unknown' && responds)) &&
    here.every((stream) => (stream.consumers?.count ?? 0) === 0 || read.has(stream.key))
  );
}

export function assetsOf({ streams, consumers }: NamedImpact): readonly string[] {
  return [...streams, ...consumers].map(({ key }) => key);
}

/** Stands for a stream or consumer in a URL, where a thousand keys would not fit. */
export function tagOf(key: string): string {
  let hash = 0;
  for (let at = 0; at < key.length; at += 1) hash = (hash * 131 + key.charCodeAt(at)) % 2_821_109_907_379;
  return hash.toString(36);
}

export interface SecondFailure {
  readonly server: ServerName;
  /** All that would be unavailable with both servers down. */
  readonly streams: number;
  readonly stopsMeta: boolean;
}

/** What each other server of the domain would take with it, worst first. */
export function secondFailures(cluster: FailureImpactCluster, { name, domain }: ServerModel): readonly SecondFailure[] {
  return cluster.servers
    .filter((one) => one.name !== name && one.domain === domain && one.jetstream !== false && isInService(one.presence))
    .map(({ name: server }) => {
      const { streams, metas } = failureImpactOf(cluster, [name, server]);
      const stopsMeta = metas.some((meta) => meta.domain === domain && meta.fate === 'stops');
      return { server, streams: streams.stops.length + streams.without.length, stopsMeta };
    })
    .sort((a, b) => b.streams - a.streams || (a.server < b.server ? -1 : 1));
}

/** Its only replica is in memory, so it is empty after its server has stopped. */
export function isEmptiedByStop(stream: StreamModel | undefined): boolean {
  return stream?.config?.storage === 'memory' && stream.replicas.length === 1;
}
