import { everyPoll, slowly, type ScheduledRule } from '../finding-rule';
import { configurationAdvice } from './advice';
import { consumerFlow } from './consumer-flow';
import { consumerLoss } from './consumer-loss';
import { maxDeliver } from './max-deliver';
import { replicasRemoved } from './replicas-removed';
import { runStopped } from './run-stopped';
import { consumerThresholds, streamThresholds } from './set-thresholds';
import { streamLimits } from './stream-limits';
import { outOfReach } from './stream-reach';
import { consumerCount, streamWithoutConsumer } from './stream-readers';
import { twoOrigins } from './two-origins';
import { upstreamLag } from './upstream-lag';
import { upstreamDoubled, upstreamDropsSoon, upstreamRepeated, upstreamSkipped } from './upstream-loss';
import { upstreamRecreated } from './upstream-recreated';
import { upstreamStalled } from './upstreams';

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
