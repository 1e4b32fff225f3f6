import { ok as assert } from 'node:assert';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import type { ClusterSample } from './monitoring.ts';

export const messagesPerSecond = 300;
const stream = 'APP/LAG';
const replicas = 5;
/** The responses that make up one reading arrive within one poll (ms). */
export const round = 1000;

/** Creates an R5 stream and publishes to it at a steady rate. */
export async function writeTo(cluster: Cluster): Promise<() => Promise<void>> {
  // Connect to n1, which is never the frozen follower: a frozen server would not forward messages.
  const connection = await connectAs(cluster, 'app', [cluster.server('n1')]);
  await cluster.waitForMetaLeader();
  const manager = await connection.jetstreamManager({ checkAPI: false });
  await waitFor(() => manager.streams.add({ name: 'LAG', subjects: ['lag.>'], num_replicas: replicas }), {
    what: stream,
  });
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
/** A sample lacks the leader during an election, and a replica that is still being set up. */
export const isWhole = (sample: ClusterSample) =>
  newest(sample) > 0 && sample.streams.get(stream)?.copies.size === replicas;

/** What Conclave says of a follower's store. */
export interface LagReading {
  readonly server: string;
  readonly asOf: number;
  readonly leaderAsOf: number;
  readonly store: string;
  readonly behind: number | null;
}

export const isExact = ({ store }: LagReading) => store === 'complete' || store === 'behind';

/**
 * Throws unless the lag lies between what the servers reported before and after the follower's report, or the leader's:
 * while only one of them has responded to a poll, the lag is still that of the other's time.
 */
export function assertBetweenSamples(reading: LagReading, samples: readonly ClusterSample[]): void {
  const { server, asOf, leaderAsOf, store, behind } = reading;
  const what = JSON.stringify(reading);
  // While the replica or its leader is not responding, there is an upper bound or no number.
  if (store === 'unknown') {
    assert(behind === null, what);
    return;
  }
  assert(isExact(reading) || store === 'atMost', what);
  const whole = samples.filter(isWhole);
  const ranges = [asOf, leaderAsOf].map((time) => {
    const low = whole.findLast(({ to }) => to <= time - round);
    const high = whole.find(({ from }) => from >= time);
    assert(low && high, `no samples around ${what}`);
    const min = Math.max(0, newest(low) - lastOf(high, server));
    return { min, max: isExact(reading) ? newest(high) - lastOf(low, server) : Infinity };
  });
  const isWithin = ranges.some(({ min, max }) => (behind ?? 0) >= min && (behind ?? 0) <= max);
  assert(isWithin, `${what} is outside ${JSON.stringify(ranges)}`);
}
