/** The replacement of a server that is down. */
export default {
  link: 'Replace this server…',
  linkNamed: 'Replace {{server}}…',
  title: 'Replace {{server}}',
  verdict: {
    unknown: 'State unknown',
    noSuchServer: 'No server is named {{server}}',
    noMetaLeader: 'Waiting for a meta leader',
    needsServer: 'Start {{server}} again, or add a server',
    away: 'Start {{server}} again, or remove it',
    short: 'Streams need another server',
    refill: 'Replicas are catching up',
    done: 'Everything is fully replicated',
  },
  noMetaLeader:
    'No server can join or be removed without a meta leader. An election takes seconds. If the meta group has lost quorum, follow the guide of that incident first.',
  noSuchServer: 'No meta group lists it, and Conclave has no record of it. Check the name.',
  returns: {
    title: 'If it returns under its name',
    withDisk: 'With its disk, on any host: start it. It catches up, and loses only what it alone held in memory.',
    empty:
      'With an empty disk: start it too. The others refill its replicated streams, and its R1 consumers start over.',
    emptyWithOthers:
      'With an empty disk: first start the other missing servers that still have their disks. Then start one empty server at a time, and wait until it is in sync.',
    consumers: 'Consumers that start over without its disk: {{consumers}}.',
    lost: 'Lost with its disk: {{streams}}.',
    unknown: 'It may also hold the only replica of streams that Conclave cannot list.',
  },
  gone: {
    title: 'If it returns under a new name, or never',
    takers: '{{servers}} can take its replicas',
  },
  add: {
    title: 'Add a server first',
    why_one: 'No other server can take a replica of {{count}} stream.',
    why_other: 'No other server can take a replica of {{count}} streams.',
    tags: 'A new server needs the tags {{tags}}.',
    uniqueTag: 'A new server must be in a zone that holds no other replica of these streams.',
    noRoom: 'The other servers have too little free storage.',
    how: 'Start a server with the same configuration and tags, a new server name and an empty data directory. This page continues when it has joined.',
    without: 'Remove it without a new server…',
  },
  fate: {
    back: '{{server}} is back.',
    removed: '{{server}} is not a peer of the meta group. Do not start it again under this name.',
    stray: '{{server}} is running, but is not a peer of the meta group. If it was removed, stop it.',
  },
  count: { streams: 'Streams: {{done}} of {{of}}', consumers: 'Consumers: {{done}} of {{of}}' },
  orScale:
    'If no server will be added, scale the streams down. With fewer than three replicas, a stream stops when one of its servers does.',
  scale: 'Scale to R{{replicas}}…',
  cluster: 'Cluster',
} as const;
