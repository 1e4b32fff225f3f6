import type { metaCodes } from '#domain/cluster/diagnosis/meta/codes.ts';
import { host, namedServers, screens, subjectServers } from './aids.ts';
import type { Guide, Guides } from './guide.ts';

const busyApi: Guide = () => [screens('clients'), [], screens('servers')];

export const metaGuides: Guides<(typeof metaCodes)[number]> = {
  metaLeaderless: () => [[], screens('topology'), screens('servers')],
  metaOneShort: () => [[], screens('meta')],
  metaSplit: () => [[], screens('topology')],
  metaLeaderUnstable: () => [screens('activity'), screens('topology'), screens('servers')],
  metaPeerBehind: (finding) => [
    screens('meta'),
    host('log', subjectServers(finding)),
    host('restart', subjectServers(finding)),
  ],
  metaSizeWrong: () => [screens('meta')],
  metaLogLarge: (finding) => [host('log', namedServers(finding, 'leader'))],
  apiQueueLong: busyApi,
  apiLimitReached: busyApi,
  routeSlow: () => [screens('topology')],
  linkCongested: () => [screens('clients'), screens('topology')],
  gatewayMissing: () => [screens('topology')],
  leafMissing: () => [screens('topology')],
  leafRemoteDown: (finding) => [host('log', subjectServers(finding)), [], 'isObserver' in finding.values ? [] : null],
};
