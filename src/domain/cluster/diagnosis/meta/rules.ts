import { everyPoll, slowly, type ScheduledRule } from '#domain/cluster/diagnosis/finding-rule.ts';
import { apiQueue } from './api-queue.ts';
import { brokenRoutes } from './broken-routes.ts';
import { missingGateways } from './missing-gateways.ts';
import { missingLeafs } from './missing-leafs.ts';
import { missingRemotes } from './missing-remotes.ts';
import { metaLeaderless } from './meta-leaderless.ts';
import { metaLeaderUnstable } from './meta-leader-unstable.ts';
import { metaNoQuorum } from './meta-no-quorum.ts';
import { metaOneShort } from './meta-one-short.ts';
import { metaNotPeer, metaPeerBehind, metaPeerGone, metaSizeWrong } from './meta-peers.ts';
import { metaRescue } from './meta-rescue.ts';
import { metaLogLarge, metaSnapshotSlow } from './meta-snapshots.ts';
import { metaSplit } from './meta-split.ts';
import { linkCongested, routeSlow } from './slow-links.ts';

export function metaRules(): readonly ScheduledRule[] {
  const urgent = [metaLeaderless, metaNoQuorum, metaOneShort, metaRescue, metaSplit, metaLeaderUnstable(), apiQueue];
  const peers = [metaPeerGone, metaPeerBehind, metaNotPeer, metaSizeWrong, metaSnapshotSlow, metaLogLarge];
  const links = [routeSlow, linkCongested, missingGateways(), missingLeafs(), missingRemotes];
  return [...[...urgent, brokenRoutes()].map(everyPoll), ...[...peers, ...links].map(slowly)];
}
