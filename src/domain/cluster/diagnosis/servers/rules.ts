import { everyPoll, slowly, type ScheduledRule } from '../finding-rule';
import { certificateExpiry } from './certificates';
import { clocksApart } from './clocks';
import { duplicateName } from './duplicate-name';
import { knownFault } from './known-faults';
import { loadRules } from './load';
import { restartLoop } from './restart-loop';
import { serverDown } from './server-down';
import { serverUnhealthy } from './server-unhealthy';
import { lazySync, settingsDiffer, versionsDiffer } from './settings';
import { slowConsumerRules } from './slow-consumers';
import { storageRules } from './storage';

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
