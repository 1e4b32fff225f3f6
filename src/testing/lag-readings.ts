import { ok as assert } from 'node:assert';
import type { Cluster } from '../../scripts/cluster/cluster.mjs';
import { waitFor } from '../../scripts/cluster/wait.mjs';
import { connectAs } from '../../scripts/demo/client.mjs';
import type { ClusterSample } from './monitoring';

export const messagesPerSecond = 300;
const stream = 'APP/LAG';
/** The responses that make up one reading arrive within one poll (ms). */
export const round = 1000;

/** Creates an R5 stream and publishes to it at a steady rate. */
export async function writeTo(cluster: Cluster): Promise<() => Promise<void>> {
  // Connect to n1, which is never the frozen follower: a frozen server would not forward messages.
  const connection = await connectAs(cluster, 'app', [cluster.server('n1')]);
  await cluster.waitForMetaLeader();
  const manager = await connection.jetstreamManager({ checkAPI: false });
  await waitFor(() => manager.streams.add({ name: 'LAG', subjects: ['lag.>'], num_replicas: 5 }), { what: stream });
  let sent = 0;
  const started = performance.now();
  const timer = setInterval(() => {
    const due = ((performance.now() - started) / 1000) * messagesPerSecond;
    for (; sent < due; sent += 1) connection.publish('lag.x', new Uint8Array(100));
  }, 10);
  return async () => {
    clearInterval(timer);
    await connection.close();
  };
}

export const lastOf = (sample: ClusterSample, server: string) => sample.streams.get(stream)?.copies.get(server) ?? 0;
export const newest = (sample: ClusterSample) => sample.streams.get(stream)?.lastSeq ?? 0;

/** What Conclave says of a follower's store. */
export interface LagReading {
  readonly server: string;
  readonly asOf: number;
  readonly store: string;
  readonly behind: number | null;
}

export const isExact = ({ store }: LagReading) => store === 'complete' || store === 'behind';

/** Throws unless the lag lies between what the servers reported before and after the reading. */
export function assertBetweenSamples(reading: LagReading, samples: readonly ClusterSample[]): void {
  const { server, asOf, store, behind } = reading;
  const what = JSON.stringify(reading);
  const low = samples.findLast(({ to }) => to <= asOf - round);
  const high = samples.find(({ from }) => from >= asOf);
  assert(low && high, `no samples around ${what}`);
  // While the replica or its leader is not responding, there is an upper bound or no number.
  if (store === 'unknown') {
    assert(behind === null, what);
    return;
  }
  assert(isExact(reading) || store === 'atMost', what);
  const min = Math.max(0, newest(low) - lastOf(high, server));
  const max = isExact(reading) ? newest(high) - lastOf(low, server) : Infinity;
  assert((behind ?? 0) >= min && (behind ?? 0) <= max, `${what} is not between ${min} and ${max}`);
}
