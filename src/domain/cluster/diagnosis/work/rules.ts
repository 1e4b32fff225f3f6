import { slowly, type ScheduledRule } from '../finding-rule';
import { configurationAdvice } from './advice';
import { consumerFlow } from './consumer-flow';
import { consumerLoss } from './consumer-loss';
import { maxDeliver } from './max-deliver';
import { consumerThresholds, streamThresholds } from './set-thresholds';
import { streamLimits } from './stream-limits';
import { consumerCount, streamWithoutConsumer } from './stream-readers';
import { upstreamRecreated } from './upstream-recreated';
import { upstreamLag, upstreamStalled } from './upstreams';

export function workRules(): readonly ScheduledRule[] {
  return [
    streamLimits(),
    streamWithoutConsumer(),
    consumerCount(),
    upstreamStalled(),
    upstreamLag(),
    upstreamRecreated(),
    streamThresholds(),
    consumerFlow(),
    consumerLoss(),
    maxDeliver(),
    consumerThresholds(),
    configurationAdvice,
  ].map(slowly);
}
