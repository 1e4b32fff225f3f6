/** The report on production readiness. */
export default {
  title: 'Production readiness',
  verdict: {
    unfit: 'Not ready for production.',
    advice: 'Nothing serious was found, but some advice is not followed.',
    incomplete: 'No check has failed, but some have no result yet.',
    fit: 'Every check has passed.',
  },
  counts: '{{failed}} failed, {{unchecked}} unchecked, {{passed}} passed.',
  state: {
    failed: 'Failed',
    unchecked: 'Unchecked',
    passed: 'Passed',
  },
  made: 'Made by Conclave at {{time}}. It had been watching since {{since}}.',
  replace: 'Replace names and addresses',
  replaced: 'Names and addresses are replaced.',
  save: {
    html: 'Save as HTML',
    json: 'Save as JSON',
  },
  contents:
    'A saved report also has versions, topology, placement and recent incidents. It holds no credentials or message contents.',
  intended_one: '{{count}} exception is marked as intended.',
  intended_other: '{{count}} exceptions are marked as intended.',
  /** Requirements, not statements: each also heads a check that has failed or is not done. */
  item: {
    anonymous: 'Clients should have to sign in',
    tls: 'All listeners should require TLS',
    certificates: 'No certificate should expire soon',
    jwts: 'No JWT should expire soon',
    signIns: 'Sign-ins should succeed',
    servers: 'All known servers should run and respond',
    health: 'Servers should pass their own health checks',
    redundancy:
      'JetStream should run on at least three servers, and survive the loss of any one server, zone or cluster',
    versions: 'No server should run a version that is known to lose data',
    uniformity: 'Servers should have the same version and settings',
    names: 'Names of servers, clusters and domains should be unique and have no spaces',
    clocks: 'The servers’ clocks should agree',
    sync: 'Writes should reach the disk before they are acknowledged',
    storage: 'Servers should have room for messages and replicas',
    storageGrowth: 'No server should be filling up',
    load: 'Servers and clients should keep up with the load',
    meta: 'The meta group should have a leader and all its peers',
    stability: 'Servers and leaders should be stable',
    links: 'Routes, gateways and leaf nodes should be connected and fast',
    availability: 'Streams and consumers should be available',
    replication: 'Streams and consumers should be replicated where they can be',
    replicas: 'Replicas should be complete and in sync',
    placement: 'Replicas and leaders should be well spread',
    design: 'Streams should have limits and a size that servers handle well',
    streamLimits: 'No stream should be about to reject messages or consumers',
    streamGrowth: 'No stream or backlog should keep growing towards a limit',
    upstreams: 'Mirrors and sources should keep up',
    consumers: 'Consumers should make progress',
    losses: 'No messages should have been lost lately',
    thresholds: 'Streams and consumers should meet their own thresholds',
    accounts: 'Accounts should be within their known limits',
    expected: 'All expected assets should exist as saved',
    conclave: 'Conclave’s own requests should succeed',
  },
  gap: {
    disconnected: 'Conclave has no connection to the cluster. Restore it first.',
    starting: 'The first check takes about half a minute.',
    ruleFailed: 'One of Conclave’s rules has failed. Report this as a bug.',
    needsCluster:
      'An ordinary user cannot see this. Connect as a system user, or give the service the monitoring ports.',
    needsSystemUser: 'Only the system account learns of this. Connect as a system user.',
    serverMissing: 'A server is not responding. Bring it back, or remove it.',
    notRead:
      'Not every server has reported this. If that lasts, check their versions and the permissions of Conclave’s user.',
    oldVersion: 'These servers are too old to report it. Upgrade them, or check their configuration by hand.',
    streamsUnknown: 'Some streams have no leader or could not be read. See Streams.',
    consumersUnknown: 'Some consumers could not be read. See Consumers.',
    noList: 'No list of expected assets is saved. Save one under Streams, Expected assets.',
    unclearAttempt:
      'Servers do not report a no_auth_user, and Conclave could not try it conclusively. Connect without credentials or a certificate to find out.',
    suspected: 'Something looks wrong now, but counts only if it lasts. Look again in a few minutes.',
    tooSoon: 'Nothing found so far. The result is due in {{left}}, when Conclave has watched for {{takes}}.',
  },
  flaw: {
    anonymousListener: {
      title: 'Servers admit clients without credentials',
      evidence: 'These listeners require no sign-in or have a no_auth_user: {{listeners}}.',
      risk: 'Unless permissions restrict them, such clients can read, write and delete the streams of their account.',
      steps:
        'Define users, and give every application its credentials. Keep them in the account that holds their streams.\nRemove no_auth_user, if it is set, and restart the servers one at a time.',
    },
    anonymousAccepted: {
      title: 'A connection without credentials was accepted',
      evidence:
        'Conclave connected without a user, token or key. Disregard this if a client certificate or a cookie signed it in.',
      risk: 'Unless permissions restrict them, such clients can read, write and delete the streams of their account.',
      steps:
        'Give every application its credentials. If no account but the system account is defined, list the users in a top-level authorization block, so that they keep their streams.\nRemove no_auth_user, if it is set, and restart the servers one at a time.',
    },
    noTls: {
      title: 'Connections can be unencrypted',
      evidence: 'These listeners do not require TLS: {{listeners}}.',
      risk: 'Passwords and messages can be read on the network, unless a proxy or a service mesh encrypts them.',
      steps:
        'Give the clients the CA certificate, and add a tls block to each of these listeners.\nOn the client port, allow_non_tls admits clients that have not switched yet. Remove it afterwards.\nPlan the change of routes and gateways: servers with and without TLS cannot connect to each other.',
    },
    criticalServer: {
      title: 'A stream or the meta group has no server to spare',
      evidence: 'Without one of these servers, a group has no quorum of intact peers that reach each other.',
      risk: 'A restart or a crash of that server stops the group, or leaves it too few intact replicas.',
      steps:
        'Open Failure impact to see what stops with each server.\nGive R2 streams a third replica. Bring back a missing server, restore a missing route or rebuild a damaged replica before you stop another server.',
    },
    fewServers: {
      title: 'JetStream does not survive the loss of one server',
      evidence: 'These servers run JetStream alone or as a pair.',
      risk: 'Every restart is an outage.',
      steps:
        'Back up the streams. A standalone server that joins a cluster deletes its streams about 30 seconds after its start.\nRun a cluster of three or five servers, restore the streams there, and give them three replicas. On an edge leaf node, one server may be intended.',
    },
    metaInOnePlace: {
      title: 'The meta group does not tolerate losing one cluster or zone',
      evidence: 'Without the cluster or zone of these servers, the other peers of the meta group have no quorum.',
      risk: 'While that place is down or cut off, no stream or consumer can be created, changed or moved anywhere. Streams that keep their own quorum continue to work.',
      steps:
        'Open Failure impact to see what each cluster and zone takes with it.\nSpread the JetStream servers over at least three places, with fewer than half of them in each. With only two places, give each its own JetStream domain, and join them as leaf nodes.',
    },
    streamsInOnePlace: {
      title: 'Replicated streams do not tolerate losing one cluster or zone',
      evidence: 'Without the cluster or zone of these servers, replicated streams lose their quorum.',
      risk: 'While that place is down or cut off, these streams take no writes.',
      steps:
        'Open Failure impact to see which streams stop with each cluster and zone.\nMove their replicas to three zones, and set unique_tag so that new streams are spread too. A stream cannot span clusters, so mirror it in another one.',
    },
    spaceInName: {
      title: 'A name contains a space',
      evidence: 'These servers have a space in their name, cluster name or domain.',
      risk: 'Newer versions of nats-server refuse such names.',
      steps:
        'Change the name before you upgrade. A renamed JetStream server is a new peer, so replace one server at a time.',
    },
  },
  notJudged: {
    title: 'Not judged',
    outside: 'Free disk space, backups, firewalls and the monitoring port: they cannot be judged over NATS.',
    provider: 'Other accounts and the servers’ own set-up: this is the view of one account.',
    retention:
      'A stream that is at its limit and discards old messages: that is how retention works. It fails once a consumer is about to miss messages.',
    memory: 'Uneven memory use: servers hold different streams. Each is compared with its own GOMEMLIMIT instead.',
    slowConsumers:
      'Slow consumers from before Conclave watched: servers count them from their start, without a time. A saved report lists the totals.',
    subscriptions:
      'An account’s limit of subscriptions: servers apply it to each connection, not to the account’s total.',
    gateways:
      'Differences between the gateways in configuration files: servers also discover gateways, so their connections are checked instead.',
    certificates:
      'Certificates that expire after the threshold tls-cert-warn, 14 days by default: automatic renewal may still be due.',
  },
  table: {
    incidents: 'Recent incidents',
  },
  column: {
    incident: 'Incident',
    affected: 'Among the affected',
    server: 'Server',
    version: 'Version',
    place: 'Cluster, domain, tags',
    responding: 'Responding',
    slowConsumers: 'Slow consumers',
    link: 'Link',
    connected: 'Connected',
    rtt: 'Round trip',
  },
  link: {
    route: 'Route',
    gateway: 'Gateway',
    leaf: 'Leaf node',
  },
  serverDown: 'Server down',
  metaLeader: 'meta leader',
  ongoing: 'ongoing',
  yes: 'yes',
  no: 'no',
  none: 'Conclave has seen none.',
  unread: 'Conclave could not read this.',
} as const;
