import { everyPoll, type ScheduledRule } from '../finding-rule';
import { consumerDelivery } from './consumer-delivery';
import { streamFull, streamStalled } from './stream-intake';

export function workRules(): readonly ScheduledRule[] {
  return [streamFull, streamStalled, consumerDelivery].map(everyPoll);
}
