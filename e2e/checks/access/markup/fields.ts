/** The fields that each part of the matrix must have shown every text in. */
export const fields = {
  /** In a frame, for one text at a time. */
  reported: [
    ...['cluster', 'server', 'id', 'version', 'tag', 'health', 'metaPeer', 'uniqueTag', 'account', 'accountName'],
    ...['route', 'routeCompression', 'leaf', 'leafAccount', 'leafCompression', 'gateway', 'tier', 'trafficName'],
    ...['stream', 'streamRow', 'replica', 'group', 'description', 'subject', 'placement', 'placementCluster'],
    ...['setting', 'settingValue', 'metadataKey', 'transform', 'republish', 'offline'],
    ...['source', 'mirror', 'externalApi', 'sourceError'],
    ...['consumer', 'consumerRow', 'purpose', 'filter', 'deliverSubject', 'deliverGroup', 'consumerKey'],
    ...['consumerValue', 'ackPolicy', 'deliverPolicy', 'priorityGroup', 'pinnedClient'],
    ...['client', 'language', 'library', 'user', 'address', 'closeReason'],
    ...['ownUser', 'ownName', 'ownAccount', 'allowed', 'denied'],
    ...['queryError', 'actionError', 'auditOutcome', 'findingReason', 'dialogTitle', 'typedName'],
    ...['chartLegend', 'chartTooltip', 'graphLabel', 'nameTitle', 'wallCluster', 'wallEvidence'],
    ...['routeFilter', 'routeName', 'person', 'tenant', 'hostTitle', 'hostAudit'],
  ],
  /** In a frame, on real servers. */
  stored: [
    ...['messageSubject', 'subjectList', 'header', 'headerValue', 'body', 'jsonKey', 'jsonValue', 'key', 'value'],
    ...['object', 'objectNote', 'objectKey', 'objectValue', 'objectHeader', 'objectHeaderValue', 'objectLink'],
    ...['digest', 'confirmTitle', 'hostSummary'],
  ],
  /** In the console and on a wall. */
  listed: [
    ...['domain', 'moveStep', 'moveStatus', 'documentTitle', 'breadcrumb', 'paletteStream', 'paletteAccount'],
    ...['loginClient', 'loginUser', 'loginAddress', 'loginLanguage', 'loginReason'],
    ...['eventStream', 'eventConsumer', 'eventAccount', 'eventLibrary', 'changedField', 'changedFrom', 'changedTo'],
    ...['elected', 'abandoned', 'terminated'],
    ...['expectedAsset', 'wallName', 'ariaLabel', 'pastedName', 'pastedField', 'fileName', 'backupName'],
    ...['backupSubject', 'jsonExport', 'csvExport', 'clipboard'],
    ...['wallServer', 'wallDomain', 'wallStream', 'wallAccount', 'wallConsumer', 'wallEvent', 'wallParameter'],
  ],
  /** Without the service, before signing in. */
  connect: [
    'configServer',
    'configUrl',
    'configField',
    'refusal',
    'jwtUser',
    'jwtAccount',
    'contextUser',
    'contextFile',
  ],
  /** In a service with several clusters. */
  clusters: ['clusterLabel', 'listedCluster', 'labelInTitle', 'findingTitle', 'featureFlag', 'muteReason'],
} as const;

export type Field = (typeof fields)[keyof typeof fields][number];
