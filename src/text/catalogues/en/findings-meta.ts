/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  metaLeaderless: {
    title: 'The meta group has no leader',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed. Last leader: {{last}}.',
    risk: 'Nothing can be created or changed. Existing streams keep working.',
    steps:
      'Wait a moment: an election takes up to 10 s.\nOn Topology, check that the peers have routes to each other.\nCheck the CPU, disk and log of each peer.\nStart any missing server with its own name and data.',
    avoid: 'Do not remove peers or restart the servers that are up.',
  },
  metaNoQuorum: {
    title: 'The meta group has lost quorum',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed. Missing: {{servers}}.',
    risk: 'Nothing can be created or changed until {{short}} more of the peers are back.',
    steps:
      'Find out whether the missing servers are stopped or only cut off.\nStart them with their own names and data. Only this loses nothing.\nLast resort, if they are permanently lost: make sure that they cannot start again, and copy the store directory of each remaining server. The next steps give up whatever only the lost servers had.\nStart only as many as the quorum needs ({{short}}), with their old names and empty disks. Start the others once there is a meta leader and the new replicas are in sync: empty servers could outvote those with data.\nUpgrade the remaining servers to 2.15. This version has no rescue, and does not count the vote of an empty server.\nIf the one remaining server has been restarted, connect a new server to it, with JetStream switched off. Without any route, it holds no election.\nAfter ten minutes without a leader, rescue the meta group. You then have five minutes to remove the lost servers.',
    avoid:
      'Do not wipe a disk, and do not restart the servers that are up unless a step says so. Do not add JetStream servers with new names yet: they have no vote. With the NATS Helm chart, a pod that starts without quorum is restarted every 15 minutes by its startup probe.',
  },
  metaOneShort: {
    title: 'The meta group has no fault tolerance left',
    evidence: '{{have}}/{{of}} peers up, {{need}} needed. Missing: {{servers}}.',
    risk: 'After one more failure, nothing can be created or changed.',
    steps: 'Bring the missing peers back.\nOn Meta group, wait until every peer is in sync.',
    avoid: 'Do not stop, restart or remove a server that is up.',
  },
  metaRescue: {
    title: 'The meta group is running without a majority',
    evidence: 'A rescue has lowered its quorum to {{need}} of {{of}} peers. {{have}}/{{of}} peers up.',
    risk: 'If the failed servers return now, there can be two meta leaders. The rescue ends after five minutes.',
    steps:
      'Make sure that the failed servers cannot start.\nRemove each of them before the rescue ends. The plan first lists the streams that would be lost.\nAdd servers with new names until the cluster has its old size. They take over the missing replicas.',
    avoid: 'Do not start any of them meanwhile.',
  },
  metaSplit: {
    title: 'The servers follow different meta leaders: {{leaders}}',
    evidence: 'Servers and the leader that they report: {{views}}.',
    risk: 'Each side may accept changes to streams and consumers. Those of one side are lost when the sides meet.',
    steps:
      'Stop creating and changing streams and consumers.\nOn Topology, find the broken routes or gateways.\nBack up the streams that were created or changed meanwhile.\nRestore the connection.',
    avoid: 'Do not remove peers or start a rescue.',
  },
  metaDomainShared: {
    title: 'Separate JetStream systems use the same domain',
    evidence: 'These servers share the system account and the domain, but lead or run JetStream apart: {{servers}}.',
    risk: 'An API request may reach either system, and Conclave cannot tell their streams apart.',
    steps:
      'Compare the jetstream blocks in the configuration of these servers.\nGive each system a domain of its own, or make the leaf nodes extend the hub.\nRestart the servers whose configuration has changed.',
    avoid: 'Do not remove servers or delete streams until each system has its own domain.',
  },
  metaLeaderUnstable: {
    title: 'The meta leader keeps changing',
    evidence: 'Changes within {{period}}, apart from those at a shutdown: {{changes}}. Leaders: {{leaders}}.',
    risk: 'JetStream API requests fail or time out during each election.',
    steps:
      'On Activity, check whether the leader was asked to step down.\nOn Topology, look for slow or missing routes.\nCheck the CPU, memory and disk of these leaders.',
    avoid: 'Do not step down the meta leader or balance leaders.',
  },
  metaPeerGone: {
    title: 'Meta peer {{peer}} has been missing for a long time',
    evidence: 'It still counts as one of {{of}} peers, of which {{need}} are needed.',
    risk: 'A peer that never returns, such as the old name of a renamed server, lowers the fault tolerance.',
    steps:
      'No running server knows its name. Compare the peers with the servers that you have renamed, replaced or switched off.\nIf the server still exists, start it with its own name and data. Only this loses nothing.\nIf it is permanently gone, remove it. The plan first lists the streams that would be lost.',
    avoid: 'Do not remove it while its disk holds the only replica of a stream that you need.',
  },
  metaPeerBehind: {
    title_one: '{{subject}} is behind the meta leader',
    title_other: '{{subject}} are behind the meta leader',
    evidence: 'Raft log entries that it lacks, according to {{leader}}: {{entries}}.',
    risk: 'It does not apply the latest changes to streams and consumers, and cannot take over as the leader.',
    steps:
      'On Meta group, watch whether its lag shrinks.\nCheck its log, its disk and its route to {{leader}}.\nIf it stays behind, restart it while all other peers are in sync.',
    avoid: 'Do not stop another peer.',
  },
  metaNotPeer: {
    title_one: '{{subject}} runs JetStream outside the meta group',
    title_other: '{{subject}} run JetStream outside the meta group',
    evidence: 'Meta leader {{leader}} does not list it as a peer.',
    risk: 'It has no vote and gets no new replicas. A removed server that is running may rejoin after about five minutes.',
    steps:
      'On Activity, check whether it was removed.\nIf that was intended, stop it, and keep its supervisor from starting it again.\nIf it was removed by mistake, leave it running: it rejoins about five minutes after the removal. If it does not, as before 2.10.28 and on 2.11.0 and 2.11.1, stop it and start it with a new name and an empty store directory.\nIf it was never removed, check its log and its routes.',
    avoid: 'Do not remove other servers meanwhile.',
  },
  metaSizeWrong: {
    title: 'The size of the meta group does not match its peers',
    evidence: 'The leader counts with a size of {{of}} and a quorum of {{need}}. Peers that it lists: {{peers}}.',
    risk: 'The quorum is too high to survive a failure, or too low to prevent two leaders.',
    steps:
      'On Meta group, compare the peers with the servers that should run JetStream.\nStart any server that has never joined.\nCheck the routes and gateways in the configuration: a new group takes its size from them.',
    avoid: 'Do not stop or remove a peer.',
  },
  metaSnapshotSlow: {
    title: 'Snapshots of the meta group are slow',
    evidence: 'The last one on {{leader}} took {{took}}.',
    risk: 'JetStream API requests may stall during each snapshot.',
    steps:
      'Check the CPU and disk of {{leader}}.\nDelete the streams and consumers that are no longer used.\nIf their number keeps growing, divide them among JetStream domains.',
    avoid: 'Do not create streams or consumers in bulk.',
  },
  metaLogLarge: {
    title: 'The log of the meta group has grown large',
    evidence: 'Size on {{leader}} since its last snapshot: {{size}}. Entries: {{entries}}.',
    risk: 'A server takes longer to restart and to catch up.',
    steps:
      'Search the log of {{leader}} for snapshot errors.\nCheck meta_compact and meta_compact_size in its configuration.\nFind the applications that create and delete consumers at a high rate.',
    avoid: 'Do not delete files in the data directory.',
  },
  apiQueueLong: {
    title: 'JetStream API requests are queuing up on {{subject}}',
    evidence: 'Requests waiting on {{server}}: {{pending}}.',
    risk: 'Clients time out and retry, which adds to the queue. At its limit, all waiting requests are dropped.',
    steps:
      'On Clients, look for applications that send many messages or have just reconnected.\nStop them from polling stream or consumer info and from creating consumers in a loop.\nOn Servers, check the CPU and memory of the meta leader.',
    avoid: 'Do not step down the meta leader: the load follows it. Postpone bulk changes.',
  },
  apiLimitReached: {
    title: '{{subject}} dropped JetStream API requests',
    evidence: 'The queue on {{server}} last reached its limit at {{at}}. Requests dropped then: {{dropped}}.',
    risk: 'Dropped requests get no response, so creating, changing and looking up streams and consumers fails at random.',
    steps:
      'On Clients, look for applications that send many messages or have just reconnected.\nStop them from polling stream or consumer info and from creating consumers in a loop.\nOn Servers, check the CPU and memory of the meta leader.',
    avoid: 'Do not step down the meta leader: the load follows it. Postpone bulk changes.',
  },
  routeMissing: {
    title: 'Running servers have no route to each other: {{routes}}',
    evidence: 'Routes missing in cluster {{cluster}}: {{missing}}.',
    risk: 'No other server forwards between them, so their clients miss each other’s messages. A Raft group with its leader at one end and a peer at the other keeps holding elections.',
    steps:
      'On Topology, see which end reports what.\nSearch the logs of both servers for route errors.\nRepair the firewall, DNS or TLS between them, or their routes and advertise settings. They reconnect by themselves, and their replicas catch up.',
    avoid: 'Do not remove either server: both are running.',
  },
  routeOneWay: {
    title: 'Meta leader {{leader}} receives nothing from {{followers}}',
    evidence: 'Peers that still follow {{leader}}, but that it has not seen for more than 10 s: {{followers}}.',
    risk: 'Traffic seems to flow one way only. Such a peer does not count toward the quorum, and its clients’ messages may be lost.',
    steps:
      'Search the logs of both ends for slow consumers and stale connections.\nCheck the network from {{followers}} to {{leader}}: firewall rules, packet loss, MTU.\nIf the network is fine, check whether the follower’s disk is stalled.',
    avoid: 'Do not remove peers or stop another server.',
  },
  routeSlow: {
    title: 'Slow route: {{links}}',
    evidence: 'The round-trip time of {{worst}} is {{rtt}}.',
    risk: 'A write is slower whenever its quorum depends on such a route.',
    steps:
      'On Topology, compare the round-trip times.\nCheck the network between these servers, and their CPU.\nIf one server is far from the others on purpose, accept this problem.',
    avoid: 'Do not move leaders to a server whose routes are slow.',
  },
  linkCongested: {
    title: 'Data is piling up between servers: {{links}}',
    evidence: '{{pending}} pending on {{worst}}.',
    risk: 'Messages are delayed. At max_pending the connection is closed, and what is pending is lost.',
    steps:
      'On Clients, find the applications that send the most.\nCheck the bandwidth between these servers, and the CPU of the receiving one.\nSlow down the publishers, or connect them to the same server as their subscribers.',
    avoid: 'Do not move or add replicas: they are copied over the same connections.',
  },
  gatewayMissing: {
    title: 'No gateway from {{subject}} to cluster {{cluster}}',
    evidence: 'Servers without a gateway to it: {{servers}}. Servers with one: {{connected}}.',
    risk: 'Their clients cannot reach subscribers and streams in {{cluster}}.',
    steps:
      'Check whether the servers of {{cluster}} are running.\nSearch the logs for gateway errors.\nCheck the firewall, DNS and TLS for the gateway port.\nIf {{cluster}} was retired, remove it from the servers’ gateways, and mute this problem until Conclave stops expecting it, by default after a day.',
    avoid: 'Do not move streams between these clusters.',
  },
  leafMissing: {
    title: 'Leaf node disconnected: {{leafs}}',
    evidence: 'Leaf nodes that no server lists any more: {{missing}}. Last connected to {{hubs}}.',
    risk: 'Their clients are cut off from the hub, and mirrors and sources across the connection fall behind.',
    steps:
      'Check whether the leaf node is running.\nSearch its log for connection, TLS and authorization errors.\nIf it was retired, mute this problem until Conclave stops expecting it, by default after a day.',
    avoid: 'Do not delete the mirrors and sources that depend on it: they catch up when it is back.',
  },
  leafRemoteDown: {
    title_one: '{{subject}} has not reached its hub',
    title_other: '{{subject}} have not reached their hub',
    evidence:
      'Leaf node remotes connected: {{connected}} of {{remotes}}. Not connected: {{addresses}}, for the accounts {{accounts}}.',
    risk: 'Its clients are cut off from the hub, and mirrors and sources across the connection get nothing.',
    steps:
      'Search its log for connection, TLS and authorization errors.\nCheck that a hub listens at {{addresses}}, and that the credentials of the remote are valid.\nThis remote is for the system account, so the peers of this cluster stay observers and elect no meta leader until it connects. To run without the hub, give the cluster a JetStream domain of its own and set extension_hint: no_extend.\nIf the remote is disabled on purpose, choose This is intended.',
    avoid: 'Do not remove peers or delete mirrors and sources: they recover when the connection is back.',
  },
  missingUnnamed:
    '{{have}}/{{of}} peers up, {{need}} needed. No server reports the names of the others: compare Servers with the routes in your configuration.',
} as const;
