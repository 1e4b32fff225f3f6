import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';

/** What must be known for an item to pass. */
export type ItemSource =
  | 'servers'
  | 'varz'
  | 'tls'
  | 'certificates'
  | 'sync'
  | 'health'
  | 'links'
  | 'signIns'
  | 'streams'
  | 'replicas'
  | 'consumers'
  | 'accounts'
  | 'expected';

export interface ItemRule {
  readonly sources: readonly ItemSource[];
  /** For how long its rules must have watched before their silence means anything. */
  readonly minutes?: number;
  /** Each finding belongs to one item. */
  readonly codes: readonly FindingCode[];
}

const item = <const Id extends string>(id: Id, rule: ItemRule) => ({ id, ...rule });

/** The items of the report. Their ids are part of its JSON. */
export const readinessItems = [
  item('anonymous', { sources: [], codes: [] }),
  item('tls', { sources: ['varz', 'tls'], codes: [] }),
  item('certificates', { sources: ['varz', 'certificates'], codes: ['certificateExpiring', 'certificateExpired'] }),
  item('jwts', {
    sources: ['varz', 'accounts'],
    codes: [
      'operatorJwtExpiring',
      'operatorJwtExpired',
      'accountJwtExpiring',
      'accountJwtExpired',
      'userJwtExpiring',
      'userJwtExpired',
      'conclaveJwtExpiring',
    ],
  }),
  item('signIns', {
    sources: ['signIns'],
    minutes: 2,
    codes: ['authCalloutDown', 'signInsFailing', 'signInsRefused', 'clientPortProbed'],
  }),
  item('servers', {
    sources: [],
    codes: [
      'serverSilent',
      'serverAbsent',
      'serverStopped',
      'serverUnheard',
      'serverLeaving',
      'outOfStorage',
      'writeError',
      'jetStreamDisabled',
    ],
  }),
  item('health', { sources: ['servers', 'health'], codes: ['serverUnhealthy'] }),
  item('redundancy', { sources: ['servers', 'streams'], codes: [] }),
  item('versions', {
    sources: ['servers'],
    codes: [
      'versionLosesAssets',
      'versionLosesMessages',
      'versionDiverges',
      'versionSkipsMessages',
      'versionPurgesStream',
    ],
  }),
  item('uniformity', { sources: ['varz'], codes: ['versionsDiffer', 'settingsDiffer'] }),
  item('names', { sources: ['varz', 'links'], codes: ['duplicateName'] }),
  item('clocks', { sources: ['servers'], minutes: 2, codes: ['clocksApart'] }),
  item('sync', { sources: ['varz', 'sync'], codes: ['lazySync'] }),
  item('storage', {
    sources: ['servers'],
    codes: ['storageFull', 'memoryStoreFull', 'storageReserved', 'haAssetLimit', 'haAssetsMany'],
  }),
  item('storageGrowth', { sources: ['servers'], minutes: 6, codes: ['storageFullSoon'] }),
  item('load', {
    sources: ['varz'],
    minutes: 3,
    codes: [
      'memoryHigh',
      'cpuHigh',
      'diskWait',
      'connectionsNearLimit',
      'slowConsumers',
      'slowConsumerLinks',
      'apiErrors',
      'clientsStalled',
      'connectionChurn',
      'apiQueueLong',
      'apiLimitReached',
    ],
  }),
  item('meta', {
    sources: ['servers'],
    codes: [
      'metaLeaderless',
      'metaNoQuorum',
      'metaOneShort',
      'metaRescue',
      'metaSplit',
      'metaDomainShared',
      'metaPeerGone',
      'metaPeerBehind',
      'metaNotPeer',
      'metaSizeWrong',
      'metaSnapshotSlow',
      'metaLogLarge',
    ],
  }),
  item('stability', {
    sources: ['servers'],
    minutes: 10,
    codes: ['restartLoop', 'metaLeaderUnstable', 'leaderUnstable'],
  }),
  item('links', {
    sources: ['servers', 'links'],
    codes: [
      'routeMissing',
      'routeOneWay',
      'routeSlow',
      'linkCongested',
      'gatewayMissing',
      'leafMissing',
      'leafRemoteDown',
    ],
  }),
  item('availability', {
    sources: ['streams', 'consumers'],
    codes: [
      'streamUnreachable',
      'streamOffline',
      'streamNoQuorum',
      'streamLeaderless',
      'streamReduced',
      'consumerUnavailable',
      'consumerLeaderless',
      'apiUnavailable',
    ],
  }),
  item('replication', {
    sources: ['streams', 'consumers'],
    codes: ['replicasRemoved', 'streamSingleReplica', 'consumerSingleReplica'],
  }),
  item('replicas', {
    sources: ['streams', 'replicas'],
    minutes: 6,
    codes: [
      'replicasDiffer',
      'replicaConfigDiffers',
      'replicaPeersDiffer',
      'replicaDetached',
      'replicaCountShort',
      'replicaBehind',
      'catchUpStuck',
      'reconfigurationStuck',
      'temporarySettings',
    ],
  }),
  item('placement', {
    sources: ['streams', 'replicas'],
    minutes: 3,
    codes: ['uniqueTagShared', 'placementUnmet', 'noRoomToRebuild', 'replicasInOneZone', 'leadersUneven'],
  }),
  item('design', {
    sources: ['streams', 'consumers'],
    codes: [
      'streamNoLimit',
      'streamSealed',
      'bucketHistory',
      'streamManyDeletes',
      'streamManySubjects',
      'streamManyConsumers',
      'consumerManyFilters',
    ],
  }),
  item('streamLimits', {
    sources: ['streams'],
    minutes: 3,
    codes: ['streamFull', 'streamNearlyFull', 'streamConsumerLimit'],
  }),
  item('streamGrowth', {
    sources: ['streams', 'consumers'],
    minutes: 12,
    codes: ['streamFullSoon', 'streamDropsSoon', 'ephemeralLeak', 'consumerBehind'],
  }),
  item('upstreams', {
    sources: ['streams'],
    minutes: 3,
    codes: [
      'streamStalled',
      'upstreamMissing',
      'streamLagging',
      'upstreamRecreated',
      'upstreamSkipped',
      'upstreamMayBeSkipped',
      'upstreamDropsSoon',
      'upstreamDoubled',
      'upstreamRepeated',
      'twoOrigins',
    ],
  }),
  item('consumers', {
    sources: ['streams', 'consumers'],
    minutes: 7,
    codes: [
      'runStopped',
      'workQueueNoConsumer',
      'interestNoConsumer',
      'messagesUnreachable',
      'consumerStalled',
      'consumerUnbound',
      'consumerNoPulls',
      'consumerNotDelivering',
      'consumerPaused',
      'ackFloorStuck',
      'consumerRedelivering',
      'consumerMaxWaiting',
      'consumerUnpinned',
    ],
  }),
  item('losses', {
    sources: ['streams', 'consumers'],
    minutes: 3,
    codes: [
      'streamsDropped',
      'streamRewound',
      'lostInMove',
      'streamsVanished',
      'clusterUnrecognised',
      'messagesDiscarded',
      'schedulesDiscarded',
      'schedulesAtRisk',
      'consumerExpiring',
      'consumerOverrun',
      'consumerMissed',
      'consumerAhead',
      'consumerMaxDeliver',
    ],
  }),
  item('thresholds', {
    sources: ['streams', 'consumers'],
    minutes: 1,
    codes: ['streamThreshold', 'consumerThreshold'],
  }),
  item('accounts', {
    sources: ['accounts'],
    codes: [
      'accountFull',
      'accountFullSoon',
      'accountNearlyFull',
      'accountReserved',
      'accountConnections',
      'accountLeafNodes',
      'accountStreams',
      'accountConsumers',
    ],
  }),
  item('expected', {
    sources: ['expected'],
    codes: ['streamDeleted', 'streamMissing', 'consumerDeleted', 'consumerMissing', 'assetDiffers'],
  }),
  item('conclave', {
    sources: [],
    codes: [
      'clusterUnreachable',
      'conclaveRefused',
      'accessLost',
      'consumersUnread',
      'pollsFailing',
      'pollsSlowed',
      'pollsStored',
      'portsUnread',
      'repliesUnreadable',
      'requestsDenied',
      'ruleFailed',
      'stateUnwritable',
      'subscriptionsLimited',
    ],
  }),
];

export type ReadinessItemId = (typeof readinessItems)[number]['id'];
