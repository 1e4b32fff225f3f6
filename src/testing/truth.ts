import { cluster, scenarioFrom } from './arbitrary.ts';
import type { StreamSpec, TestCluster } from './builders.ts';

/*
 * The ground truth of a cluster (which servers run and which messages they hold), for checking what the console infers
 * from the servers' reports.
 */

/** Scenarios in which the stream configurations are known. */
export const histories = scenarioFrom(cluster.map((one) => one.changeStreams(() => ({ config: true }))));

export const serverNames = ['n1', 'n2', 'n3', 'n4', 'n5'];

export function isUp(one: TestCluster, name: string): boolean {
  return one.server(name).up;
}

/** Whether a replica is running and has everything that the leader has. */
export function isReplicaInSync(one: TestCluster, stream: StreamSpec, name: string): boolean {
  return isUp(one, name) && positionOf(stream, name) >= positionOf(stream, stream.leader ?? '');
}

/** `null`: no running leader. */
export function leaderOf(one: TestCluster, { leader, on }: StreamSpec): string | null {
  return leader !== null && on.includes(leader) && isUp(one, leader) ? leader : null;
}

function positionOf({ lastSeq, positions }: StreamSpec, name: string) {
  return positions[name] ?? lastSeq;
}
