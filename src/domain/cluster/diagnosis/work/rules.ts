import { everyPoll, slowly, type ScheduledRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { configurationAdvice } from './advice.ts';
import { consumerFlow } from './consumer-flow.ts';
import { consumerLoss } from './consumer-loss.ts';
import { maxDeliver } from './max-deliver.ts';
import { replicasRemoved } from './replicas-removed.ts';
import { runStopped } from './run-stopped.ts';
import { consumerThresholds, streamThresholds } from './set-thresholds.ts';
import { streamLimits } from './stream-limits.ts';
import { outOfReach } from './stream-reach.ts';
import { consumerCount, streamWithoutConsumer } from './stream-readers.ts';
import { twoOrigins } from './two-origins.ts';
import { upstreamLag } from './upstream-lag.ts';
import { upstreamDoubled, upstreamDropsSoon, upstreamRepeated, upstreamSkipped } from './upstream-loss.ts';
import { upstreamRecreated } from './upstream-recreated.ts';
import { upstreamStalled } from './upstreams.ts';

export function workRules(): readonly ScheduledRule[] {
  const slow = [
    streamLimits(),
    streamWithoutConsumer(),
    outOfReach(),
    consumerCount(),
    upstreamLag(),
    upstreamRecreated(),
    upstreamSkipped(),
    upstreamDropsSoon(),
    upstreamDoubled(),
    upstreamRepeated(),
    twoOrigins(),
    replicasRemoved(),
    streamThresholds(),
    consumerFlow(),
    consumerLoss(),
    maxDeliver(),
    consumerThresholds(),
    configurationAdvice,
  ].map(slowly);
  // Every third poll. At the pace of the others, it would keep meeting a link's ten-second retries in the same phase.
  return [...slow, { rule: upstreamStalled(), period: 5000 }, everyPoll(runStopped)];
}
