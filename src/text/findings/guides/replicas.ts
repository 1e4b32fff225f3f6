import type { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { host, namedServers, pages, repair, screens, subjectStreams } from './aids.ts';
import type { Guides } from './guide.ts';

export const replicaGuides: Guides<(typeof replicaCodes)[number]> = {
  streamOffline(finding) {
    if (!('server' in finding.values)) return [[], null, null, null];
    const log = host('log', namedServers(finding, 'server'));
    return 'isReplicated' in finding.values ? [null, null, [], []] : [null, log, null, null];
  },
  streamsDropped: (finding) =>
    'storage' in finding.values
      ? []
      : [[], host('log', namedServers(finding, 'servers')), screens('streams'), screens('expected')],
  streamsVanished: (finding) => [
    'accounts' in finding.values ? screens('accounts') : null,
    host('log', namedServers(finding, 'servers')),
    screens('streams'),
  ],
  lostInMove: (finding) => [pages(finding)],
  temporarySettings: (finding) => [[], pages(finding)],
  clusterUnrecognised: () => [screens('servers')],
  consumerUnavailable: (finding) => [host('start', namedServers(finding, 'servers')), pages(finding)],
  consumerLeaderless: () => [screens('topology')],
  replicaConfigDiffers: (finding) => [
    host('log', namedServers(finding, 'server')),
    host('restart', namedServers(finding, 'server')),
  ],
  replicaDetached: (finding) => [[], screens('topology'), host('restart', namedServers(finding, 'servers'))],
  replicaBehind: (finding) => [
    screens('lag'),
    [...host('log', namedServers(finding, 'server')), ...screens('servers', 'topology')],
    pages(finding),
  ],
  reconfigurationStuck: (finding) => [
    screens('placement'),
    subjectStreams(finding).flatMap((stream) => repair({ kind: 'streamCancelMove', stream })),
  ],
  leaderUnstable: () => [screens('activity'), screens('topology')],
  uniqueTagShared: (finding) => [screens('servers'), pages(finding)],
  placementUnmet: (finding) => [screens('servers'), pages(finding)],
  noRoomToRebuild: () => [screens('placement')],
};
