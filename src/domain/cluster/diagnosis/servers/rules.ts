import { everyPoll, slowly, type ScheduledRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { certificateExpiry } from './certificates.ts';
import { clocksApart } from './clocks.ts';
import { duplicateName } from './duplicate-name.ts';
import { knownFault } from './known-faults.ts';
import { loadRules } from './load.ts';
import { restartLoop } from './restart-loop.ts';
import { serverDown } from './server-down.ts';
import { serverUnhealthy } from './server-unhealthy.ts';
import { lazySync, settingsDiffer, versionsDiffer } from './settings.ts';
import { slowConsumerRules } from './slow-consumers.ts';
import { storageRules } from './storage.ts';

export function serverRules(): readonly ScheduledRule[] {
  return [
    ...[serverDown(), restartLoop()].map(everyPoll),
    ...[
      serverUnhealthy,
      duplicateName(),
      ...storageRules(),
      ...loadRules(),
      ...slowConsumerRules(),
      certificateExpiry(),
      clocksApart(),
      versionsDiffer(),
      settingsDiffer(),
      knownFault(),
      lazySync(),
    ].map(slowly),
  ];
}
