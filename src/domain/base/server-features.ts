/** What nats-server can do, and the first version that can. Ask about it with the functions of `version.ts`. */
export const features = {
  /** A request that nobody listens to gets a status in reply. */
  noResponders: '2.2.0',
  /** A meta step-down with an empty body or a cluster placement. */
  metaStepDown: '2.9.0',

  /** Users can sign in through an auth callout, so a token can lead to any account. */
  authCallout: '2.10.0',
  /** `first_seq`, metadata and subject transforms, which the copy of a NATS Streaming channel needs. */
  channelCopies: '2.10.0',
  /** A consumer's filter need not match the subjects of its stream. */
  filterOutsideStream: '2.10.0',
  /** The IDZ request. */
  idz: '2.10.0',
  /** It is newer than any server that NATS Streaming embeds. */
  neverEmbedded: '2.10.0',
  /** The round-trip time of a busy route is measured more often than once an hour. */
  regularPings: '2.10.0',
  /** An update can change `republish`. */
  republishEdit: '2.10.0',
  /** An update can switch between Limits and Interest retention. */
  retentionEdit: '2.10.0',
  /** RELOAD, KICK and LDM for one server; older ones do not respond. */
  serverCalls: '2.10.0',
  /** A tier's limit is for each replica, not for all together. */
  limitPerReplica: '2.10.11',
  /** The RAFTZ request. */
  raftz: '2.10.26',

  /** CONSUMER.PAUSE and CONSUMER.UNPIN; older servers respond to neither. */
  consumerPause: '2.11.0',
  /** The transform of a mirror or a source needs no source subject. */
  emptyTransformSource: '2.11.0',
  /** A move's tags apply to that move only; older servers add them to the stream's placement in memory. */
  moveTags: '2.11.0',
  /** A step-down takes a preferred server or a tag; older servers reject it with an unrelated error or ignore it. */
  preferredLeader: '2.11.0',
  /** Message traces; an older server takes one for an ordinary message, and delivers it. */
  traces: '2.11.0',
  /** HEALTHZ is safe to poll. */
  healthPolls: '2.11.6',

  /** A request for one server is not also answered by those whose names contain its name. */
  exactServerName: '2.12.0',
  /** An update can remove `mirror`, which promotes the mirror. */
  mirrorPromotion: '2.12.0',
  /** A consumer's negative values are accepted. */
  negativesHandled: '2.12.0',
  /** A placement tag that starts with `!` excludes servers. */
  tagExclusion: '2.12.0',
  /**
   * Unknown fields are rejected, not dropped silently.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L1214
   */
  unknownFieldsRejected: '2.12.0',
  /** An update can change `max_consumers`. */
  maxConsumersEdit: '2.12.5',
  /** A consumer's filters may overlap, unless one contains another. */
  overlappingFilters: '2.12.5',

  /** CONSUMER.RESET. */
  consumerReset: '2.14.0',
  /**
   * Pending requests and snapshot statistics of the meta group are reported.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/monitor.go#L3096
   */
  metaStats: '2.14.0',
  /** A stream with sources has no duplicate window by default. */
  sourcesWithoutWindow: '2.14.0',

  /** Evacuating servers and single replicas; 2.10 returns an error, and 2.9 does not respond. */
  evacuation: '2.15.0',
  /**
   * `max_ha_assets` does not apply to R1 streams.
   * https://github.com/nats-io/nats-server/blob/v2.15.3/server/jetstream_cluster.go#L11306-L11309
   */
  haLimitExemptsR1: '2.15.0',
  /** The mapping functions `left` and `right`. */
  leftAndRight: '2.15.0',
  /** Backups are written as messages, and both formats are read. */
  messageBackups: '2.15.0',
  /** META.RESCUE. */
  metaRescue: '2.15.0',
  /** A source notices that its upstream is another stream, and reads it from the start. */
  sourceRestart: '2.15.0',
  /**
   * The users of an expired operator are refused, and the server does not start if any operator has expired.
   * https://github.com/nats-io/nats-server/blob/v2.15.4/server/jwt.go#L342
   */
  operatorExpiry: '2.15.4',
};

export type Feature = keyof typeof features;
