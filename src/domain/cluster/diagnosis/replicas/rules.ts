import { everyPoll, needing, slowly, type FindingRule, type ScheduledRule } from '../finding-rule';
import { replicasDisagree } from './agreement';
import { consumerAvailability } from './consumer-availability';
import { replicasDiffer } from './contents';
import { replicaBehind } from './lag';
import { leaderUnstable } from './leader-changes';
import { haAssets, leadersUneven } from './load';
import { clusterUnrecognised, lostOnRestart } from './lost-on-restart';
import { reconfigurationStuck, replicaCountShort } from './peer-count';
import { placementProblems } from './placement';
import { streamAvailability } from './stream-availability';
import { streamOffline } from './stream-offline';
import { temporarySettings } from './temporary-settings';

export function replicaRules(): readonly ScheduledRule[] {
  return [
    ...assetRules(),
    everyPoll(clusterUnrecognised),
    ...needing('monitoring', [leadersUneven, haAssets].map(slowly)),
  ];
}

/** The rules that judge each stream or consumer by itself, whatever else its servers hold. */
export function assetRules(): readonly ScheduledRule[] {
  return [
    everyPoll(streamAvailability()),
    everyPoll(lostOnRestart),
    ...[
      streamOffline(),
      consumerAvailability(),
      replicasDiffer(),
      replicaCountShort(),
      replicaBehind(),
      reconfigurationStuck(),
      temporarySettings(),
      leaderUnstable(),
    ].map(slowly),
    ...[replicasDisagree(), placementProblems()].map(twiceAMinute),
  ];
}

/** For rules that read every replica's configuration, which changes seldom. */
function twiceAMinute(rule: FindingRule): ScheduledRule {
  return { rule, period: 29_000 };
}
