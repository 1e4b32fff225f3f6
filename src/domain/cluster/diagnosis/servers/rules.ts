import { everyPoll, type ScheduledRule } from '../finding-rule';
import { serverNotResponding } from './server-not-responding';
import { serverUnhealthy } from './server-unhealthy';
import { storageFull } from './storage-full';

export function serverRules(): readonly ScheduledRule[] {
  return [serverNotResponding, serverUnhealthy, storageFull].map(everyPoll);
}
