import { everyPoll, slowly, type ScheduledRule } from '../finding-rule';
import { apiQueue } from './api-queue';
import { brokenRoutes } from './broken-routes';
import { missingGateways } from './missing-gateways';
import { missingLeafs } from './missing-leafs';
import { missingRemotes } from './missing-remotes';
import { metaLeaderless } from './meta-leaderless';
import { metaLeaderUnstable } from './meta-leader-unstable';
import { metaNoQuorum } from './meta-no-quorum';
import { metaOneShort } from './meta-one-short';
import { metaNotPeer, metaPeerBehind, metaPeerGone, metaSizeWrong } from './meta-peers';
import { metaRescue } from './meta-rescue';
import { metaLogLarge, metaSnapshotSlow } from './meta-snapshots';
import { metaSplit } from './meta-split';
import { linkCongested, routeSlow } from './slow-links';

export function metaRules(): readonly ScheduledRule[] {
  const urgent = [metaLeaderless, metaNoQuorum, metaOneShort, metaRescue, metaSplit, metaLeaderUnstable(), apiQueue];
  const peers = [metaPeerGone, metaPeerBehind, metaNotPeer, metaSizeWrong, metaSnapshotSlow, metaLogLarge];
  const links = [routeSlow, linkCongested, missingGateways(), missingLeafs(), missingRemotes];
  return [...[...urgent, brokenRoutes()].map(everyPoll), ...[...peers, ...links].map(slowly)];
}
