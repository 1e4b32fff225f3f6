import {
  everyPoll,
  needing,
  slowly,
  type FindingRule,
  type ScheduledRule,
} from '#domain/cluster/diagnosis/finding-rule.ts';
import { replicasDisagree } from './agreement.ts';
import { consumerAvailability } from './consumer-availability.ts';
import { replicasDiffer } from './contents.ts';
import { replicaBehind } from './lag.ts';
import { leaderUnstable } from './leader-changes.ts';
import { haAssets, leadersUneven } from './load.ts';
import { clusterUnrecognised, lostOnRestart } from './lost-on-restart.ts';
import { reconfigurationStuck, replicaCountShort } from './peer-count.ts';
import { placementProblems } from './placement.ts';
import { streamAvailability } from './stream-availability.ts';
import { streamOffline, streamUnrecovered } from './stream-offline.ts';
import { temporarySettings } from './temporary-settings.ts';

export function replicaRules(): readonly ScheduledRule[] {
  return [
    ...assetRules(),
    everyPoll(clusterUnrecognised),
    ...needing('monitoring', [streamUnrecovered, leadersUneven, haAssets].map(slowly)),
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
