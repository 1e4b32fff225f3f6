import {
  accountId,
  consumerKey,
  consumerName,
  domainName,
  serverName,
  streamKey,
  streamName,
} from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import type { Inventory } from '#domain/cluster/inventory/inventory.ts';
import { TrendHistory } from '#domain/cluster/trends/history.ts';
import { trendOf } from '#domain/cluster/trends/read.ts';
import type { Trend, TrendKind, TrendRange } from '#domain/cluster/trends/trend.ts';
import type { ReportedConsumer } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { aConsumer, type TestCluster } from './builders.ts';
import { Replay } from './replay.ts';

export const keyOf = (stream: string, account = 'APP') =>
  streamKey(domainName(''), accountId(account), streamName(stream));

export const consumerKeyOf = (stream: string, consumer: string) => consumerKey(keyOf(stream), consumerName(consumer));

/** A consumer with one replica that has delivered so many messages, and has so many left. */
export function readerOn(server: string, name: string, delivered: number, pending: number): ReportedConsumer {
  const group = {
    cluster: null,
    leader: serverName(server),
    replicas: [],
    raftGroup: null,
    leaderSince: null,
    desired: null,
  };
  return aConsumer(name, {
    group,
    pending,
    delivered: { consumerSeq: delivered, streamSeq: delivered, lastActive: null },
  });
}

const everyFiveSeconds: Observation = { kind: 'periods', at: localMs(0), periods: { streams: 5000, consumers: 5000 } };

/** Polls a cluster every five seconds and records its trends, as the engine does. */
export class TrendRecorder {
  readonly history = new TrendHistory();
  readonly replay: Replay;
  seconds = 0;

  constructor(remembered?: Inventory) {
    this.replay = new Replay(remembered);
  }

  /** `clusterAt` gives the true state at a number of seconds, or `null` for a poll that does not take place. */
  run(seconds: number, clusterAt: (seconds: number) => TestCluster | null): this {
    for (const end = this.seconds + seconds; this.seconds < end; this.seconds += 5) {
      const ms = this.seconds * 1000;
      const cluster = clusterAt(this.seconds);
      const polled = cluster === null ? [] : [...cluster.liveness(ms - 2000), ...cluster.poll(ms)];
      this.history.observe(this.replay.then(ms + 1100, polled, [everyFiveSeconds]));
    }
    return this;
  }

  trend(kind: TrendKind, id = '', range: TrendRange = 'minutes'): Trend {
    const trend = trendOf(this.history, this.replay.model, { kind, id, range });
    if (trend === null) throw new Error('nothing was recorded');
    return trend;
  }
}
