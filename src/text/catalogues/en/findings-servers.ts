/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  serverSilent: {
    title_one: '{{subject}} is not responding',
    title_other: '{{subject}} are not responding',
    evidence: 'No shutdown was announced.',
    risk: 'Its replicas are out of service, and its clients have to reconnect.',
    steps:
      'Check the process on {{subject}}.\nFind out from its log what happened.\nRestart it with the same server name and data directory.\nIf its disk or its host is lost, replace it.\nNew in the cluster since it left: {{joined}}. That may be its replacement under a new name. If so, and its old data is permanently gone, complete the replacement.',
    avoid: 'Do not remove it from the cluster or wipe its disk.',
  },
  serverAbsent: {
    title_one: '{{subject}} is not responding',
    title_other: '{{subject}} are not responding',
    evidence: 'It is a peer of the meta group or was seen earlier, and has not responded since Conclave connected.',
    risk: 'Its replicas are out of service. Streams that exist only there may be missing from the lists.',
    steps:
      'Check the process and its log.\nStart it with the same server name and data directory.\nIf it is permanently gone, replace it. For a server without JetStream, accept this incident instead.\nNew in the cluster since it left: {{joined}}. That may be its replacement under a new name. If so, and its old data is permanently gone, complete the replacement.',
    avoid: 'Do not remove it while its disk may still hold the only replica of a stream.',
  },
  serverStopped: {
    title_one: '{{subject}} is stopped',
    title_other: '{{subject}} are stopped',
    evidence: 'It announced its shutdown.',
    risk: 'Its replicas are out of service.',
    steps:
      'Start it with the same server name and data directory.\nIf its disk or its host is lost, replace it.\nNew in the cluster since it left: {{joined}}. That may be its replacement under a new name. If so, and its old data is permanently gone, complete the replacement.',
    avoid: 'Do not stop another server until this one is back.',
  },
  serverUnheard: {
    title_one: '{{subject}} is not responding',
    title_other: '{{subject}} are not responding',
    evidence: 'It is still running and in contact with {{seenBy}}.',
    risk: 'Conclave cannot see its streams, and some clients may not reach them.',
    steps: 'Check the routes to this server.',
    avoid: 'Do not restart or remove it.',
  },
  serverLeaving: {
    title_one: '{{subject}} is in lame duck mode',
    title_other: '{{subject}} are in lame duck mode',
    evidence: 'It responds until it exits.',
    risk: 'Its replicas are about to go out of service.',
    steps: 'Wait until it has exited, then start it again.',
    avoid: 'Do not stop another server until this one is back.',
  },
  serverUnhealthy: {
    title_one: '{{subject}} is failing its health check',
    title_other: '{{subject}} are failing their health checks',
    evidence: 'Errors: {{errors}}. The first: {{reason}}',
    risk: 'Its replicas may not store new messages.',
    steps: 'Check its log and disk.\nIf the problem persists, restart it while everything else is healthy.',
    avoid: 'Do not move leaders to it.',
  },
  outOfStorage: {
    title_one: '{{subject}} is out of disk space',
    title_other: '{{subject}} are out of disk space',
    evidence: 'The server has disabled JetStream.',
    risk: 'Its replicas are out of service. JetStream does not recover automatically.',
    steps: 'Free up disk space, then restart the server.',
    avoid: 'Do not delete files in its data directory.',
  },
  writeError: {
    title: '{{subject}} cannot write to its disk',
    evidence: 'Its health check reports: {{reason}}',
    risk: 'The affected replica stores nothing until the server restarts. A stream with no other replica rejects all messages.',
    steps:
      'Check the server’s log, and its disk for space, permissions and I/O errors.\nRepair the cause.\nRestart the server with the same name and data directory.',
    avoid: 'Do not restart it before the disk is repaired, and do not delete files in its data directory.',
  },
  jetStreamDisabled: {
    title: 'JetStream is disabled on {{subject}}',
    evidence: 'The server is running and responds, but reports that JetStream is off.',
    risk: 'Its replicas are out of service. JetStream does not recover automatically.',
    steps:
      'Look in its log for the reason, such as a full or read-only disk.\nRepair the disk, or restore the jetstream block of its configuration.\nRestart the server with the same name and data directory.',
    avoid: 'Do not remove it from the cluster or wipe its disk.',
  },
  restartLoop: {
    title_one: '{{subject}} keeps restarting',
    title_other: '{{subject}} keep restarting',
    evidence: 'Restarts since {{first}}: {{restarts}}. Without an announced shutdown: {{crashes}}.',
    risk: 'Its replicas may never catch up, and each restart disconnects its clients.',
    steps:
      'Read the end of its log before the last restart, and check whether it was killed for lack of memory.\nIf a liveness probe stops it while it recovers its streams, add a startup probe or allow more time.\nLet it recover completely.',
    avoid: 'Do not restart other servers or remove this one while it is unstable.',
  },
  duplicateName: {
    title_one: 'Two servers are named {{subject}}',
    title_other: '{{subject}} share their names with others',
    evidence: 'The IDs {{older}} and {{newer}} both respond as {{server}}. The second started {{uptime}} ago.',
    risk: 'Conclave mixes up their reports. In one JetStream domain they also act as a single peer, which can lose acknowledged messages.',
    steps:
      'Find both processes: each logs its ID when it starts.\nStop the one that does not have this server’s data directory, usually the newer.\nGive it a server_name of its own before you start it again.',
    avoid: 'Do not remove this name from the cluster: that would remove the real server too.',
  },
  storageFull: {
    rejecting: '{{server}} is full and rejecting messages',
    title_one: '{{subject}} is running out of storage',
    title_other: '{{subject}} are running out of storage',
    evidence: '{{server}} uses {{used}} of {{limit}} ({{share}}).',
    risk: 'At this limit, a server rejects messages for all its file streams, and the replicated ones lose their leader there. The disk itself may fill sooner: NATS does not report its size.',
    steps:
      'See which streams take the space, and whether the disk has room.\nIf it has, raise max_file_store and restart the servers one at a time. Wait for each to rejoin the meta group, not for its health check: that can fail until most of a stream’s servers have room.\nOtherwise move replicas to servers that have room.\nLast resort: purge old messages, or delete a stream that you can spare. A stream whose servers are all full has no leader, and cannot be purged or moved, only deleted.',
    avoid: 'Do not add streams or replicas there, and do not delete files in the data directory.',
  },
  memoryStoreFull: {
    rejecting: 'The memory storage of {{server}} is full and rejecting messages',
    title_one: '{{subject}} is running out of memory storage',
    title_other: '{{subject}} are running out of memory storage',
    evidence: '{{server}} uses {{used}} of {{limit}} ({{share}}).',
    risk: 'At this limit, a server rejects messages for all its memory streams.',
    steps:
      'Look for the largest memory streams on the Streams page.\nSet limits on them, purge them, or move replicas to other servers.\nIf the host has memory to spare, raise max_memory_store.',
    avoid: 'Do not restart a server to free memory: memory streams with no other replica would lose their messages.',
  },
  storageFullSoon: {
    title: '{{subject}} will soon be out of storage',
    evidence:
      '{{server}} uses {{used}} of {{limit}}. At the rate of the last {{observed}}, it is full in about {{left}}.',
    risk: 'It will then reject messages for all its file streams.',
    steps:
      'Look on the Streams page for the streams that grow.\nGive them a size or age limit, or move replicas to other servers.\nIf the disk has room, raise max_file_store and restart the servers one at a time.',
    avoid: 'Do not purge a stream whose consumers still need its messages.',
  },
  storageReserved: {
    title_one: '{{subject}} has little storage left to reserve',
    title_other: '{{subject}} have little storage left to reserve',
    evidence: 'On {{server}}, streams reserve {{used}} of the {{limit}} in {{setting}} ({{share}}).',
    risk: 'A stream whose max_bytes exceeds the rest cannot be created or rebuilt there, however empty the server is.',
    steps:
      'Look for streams whose max_bytes is far above their size.\nLower those limits, raise {{setting}}, or add a server.',
    avoid: 'Do not lower max_bytes below a stream’s size: its oldest messages would be deleted.',
  },
  memoryHigh: {
    title_one: '{{subject}} is short of memory',
    title_other: '{{subject}} are short of memory',
    evidence: '{{server}} uses {{used}}, and its GOMEMLIMIT is {{limit}}.',
    risk: 'The server spends more time collecting garbage, and is killed if it exceeds the memory of its host or container.',
    steps:
      'Check on the server’s page whether its memory keeps growing.\nLook for large memory streams, many consumers, and clients with many pending bytes.\nGive it more memory and raise GOMEMLIMIT, or move replicas off it.',
    avoid: 'Do not raise GOMEMLIMIT above the memory of its container.',
  },
  cpuHigh: {
    title_one: '{{subject}} is short of CPU',
    title_other: '{{subject}} are short of CPU',
    evidence: '{{server}} uses {{share}} of the CPU available to it. Cores: {{cores}}.',
    risk: 'Publishing and delivery slow down, and its leaders may lose their elections.',
    steps:
      'Compare its leaders and connections with those of the others on the Servers page.\nIf it leads more than its share, balance the leaders.\nOtherwise give it more cores, or move replicas off it.',
    avoid: 'Do not move leaders or replicas to it.',
  },
  diskWait: {
    title_one: '{{subject}} is waiting for its disk',
    title_other: '{{subject}} are waiting for their disks',
    evidence: 'Operations queued for the disk of {{server}}, on average: {{waiting}}.',
    risk: 'Writes are acknowledged late, and its replicas fall behind.',
    steps:
      'Check the disk’s latency and any IOPS limit on the host.\nIf the disk is not busy, raise max_concurrent_io.\nOtherwise use a faster disk, or move replicas off the server.',
    avoid: 'Do not move leaders or replicas to it.',
  },
  connectionsNearLimit: {
    title_one: '{{subject}} is running out of connections',
    title_other: '{{subject}} are running out of connections',
    evidence: 'Connections on {{server}}: {{used}} of {{limit}}.',
    risk: 'At the limit it refuses new clients, including those of a server that fails.',
    steps:
      'Look on the Clients page for an application with more connections than it needs.\nFix that application, or raise max_connections and reload the configuration.',
    avoid: 'Do not stop another server: its clients may find no room.',
  },
  slowConsumers: {
    title_one: '{{subject}} has had slow consumers',
    title_other: '{{subject}} have had slow consumers',
    evidence: 'New slow consumers on {{server}} in the last {{within}}: {{times}}.',
    risk: 'A client that reads too slowly is disconnected, and loses the core NATS messages that were waiting for it.',
    steps:
      'Open Closed on the Clients page to see which clients were disconnected.\nLet them read faster, share the work in a queue group, or use a pull consumer.',
    avoid: 'Do not just raise max_pending: that costs memory and only delays the disconnect.',
  },
  slowConsumerLinks: {
    title: '{{subject}} cannot send fast enough to other servers',
    evidence:
      'Routes, gateways or leaf node connections of {{server}} that became slow consumers in the last {{within}}: {{times}}.',
    risk: 'Such a connection stalls or is closed. Core NATS messages can be lost, and replicas and mirrors fall behind.',
    steps:
      'Search the server’s log for “Slow Consumer” to see which connection it was.\nCheck its round-trip time and pending bytes on the Topology page.\nCheck the network between the two servers, and the CPU of the receiving one.',
    avoid: 'Do not move replicas now: that adds traffic between the servers.',
  },
  apiErrors: {
    title: 'JetStream API requests keep failing on {{subject}}',
    evidence: '{{server}} rejects {{share}} of its requests. Errors per minute: {{rate}}.',
    risk: 'Failed requests load the servers too. Possible causes: an application retries what cannot succeed or looks up what does not exist, or the cluster lacks a leader or resources.',
    steps:
      'Look on the Accounts page for the account whose API errors grow.\nFind the failing request with “nats events --js-advisory” in that account.\nFix the application, or create what it is asking for.',
    avoid: 'Do not restart servers before you know which requests fail.',
  },
  clientsStalled: {
    title_one: '{{subject}} keeps stalling publishers',
    title_other: '{{subject}} keep stalling publishers',
    evidence: 'Stalls per minute on {{server}}: {{rate}}.',
    risk: 'Publishers are held back because a subscriber or another server reads too slowly.',
    steps:
      'Look on the Clients page for the connections with the most pending bytes.\nLet them read faster, or share the work in a queue group.',
    avoid: 'Do not add publishers to make up for it.',
  },
  connectionChurn: {
    title: 'Many new connections keep arriving at {{subject}}',
    evidence: 'New connections per minute on {{server}}: {{rate}}.',
    risk: 'Each connection costs a handshake and authentication, and its subscriptions have to reach the other servers.',
    steps:
      'Open Closed on the Clients page to see who connects and why the connections end.\nIf they are applications, let each keep one connection open.\nIf they are a load balancer’s probes, point those at /healthz on the monitoring port.',
    avoid: 'Do not lower max_connections against it: that refuses other clients too.',
  },
  certificateExpiring: {
    title: 'A TLS certificate of {{subject}} expires soon',
    evidence: 'On {{server}}, the certificate in {{blocks}} expires in {{left}}, at {{end}}.',
    risk: 'From then on, new connections that verify it will fail. Open ones continue.',
    steps:
      'Renew the certificate and replace its files.\nReload the configuration of each server, with Reload on its page.',
    avoid: 'Do not rely on the new files alone: a server uses the old certificate until it reloads.',
  },
  certificateExpired: {
    title: 'A TLS certificate of {{subject}} has expired',
    evidence: 'On {{server}}, the certificate in {{blocks}} expired at {{end}}.',
    risk: 'New connections that verify it fail. Open ones continue until they break.',
    steps:
      'Renew the certificate and replace its files.\nReload the configuration of each server, with Reload on its page.',
    avoid: 'Do not restart servers or clients before that: they may not be able to connect again.',
  },
  clocksApart: {
    title_one: 'The clock of {{subject}} differs from the others',
    title_other: 'The clocks of {{subject}} differ from the others',
    evidence: '{{ahead}} is {{apart}} ahead of {{behind}}.',
    risk: 'Message timestamps depend on which server leads. Age limits, redeliveries and the expiry of credentials can take effect too early or too late.',
    steps: 'Check the time synchronization (NTP) on both hosts.\nCorrect the wrong clock, gradually if possible.',
    avoid: 'Do not set a clock far ahead: its server would delete messages by max_age at once.',
  },
  versionsDiffer: {
    title_one: '{{subject}} runs an older version than the rest of its cluster',
    title_other: '{{subject}} run older versions than the rest of their cluster',
    evidence: '{{server}} runs {{version}}, and {{other}} runs {{newest}}.',
    risk: 'Behavior depends on which server leads, and an older server does not run streams that use newer features.',
    steps: 'Check on the Servers page which servers are left.\nFinish the upgrade with the Rolling restart page.',
    avoid: 'Do not use features of the newer version until every server has it.',
  },
  settingsDiffer: {
    title_one: '{{subject}} is configured differently from its cluster',
    title_other: '{{subject}} are configured differently from their cluster',
    evidence: '{{setting}} is {{value}} on {{server}}, and {{usual}} on {{other}}.',
    risk: 'What works on one server may fail on another, after a reconnect or a leader change.',
    steps:
      'Compare the configuration files of the two servers.\nCorrect the wrong one and reload it. Most jetstream settings need a restart.',
    avoid: 'Do not restart more than one server at a time.',
  },
  knownFault: {
    title_one: '{{subject}} runs a version with a known fault',
    title_other: '{{subject}} run versions with a known fault',
    steps:
      'Back up the streams that matter.\nRead the upgrade notes, then upgrade to the latest patch of a supported release with the Rolling restart page.',
  },
  versionLosesAssets: {
    evidence: '{{server}} runs {{version}}, which can lose streams or consumers. This is fixed in {{fixed}}.',
    risk: 'A crash or a stream update can make them disappear.',
    avoid: 'Do not upgrade more than one server at a time.',
  },
  versionLosesMessages: {
    evidence: '{{server}} runs {{version}}, which can lose stored messages. This is fixed in {{fixed}}.',
    risk: 'In rare cases, a crash, a long pause or the compaction of files loses acknowledged messages.',
    avoid: 'Do not upgrade more than one server at a time.',
  },
  versionSkipsMessages: {
    evidence:
      '{{server}} runs {{version}}, in which its consumers with the ack policy “all” can skip messages. This is fixed in {{fixed}}.',
    risk: 'When a message that awaits its ack is removed, all earlier ones count as acknowledged and are never redelivered.',
    avoid: 'Do not delete single messages or purge subjects while such a consumer has outstanding acks.',
  },
  versionPurgesStream: {
    evidence:
      '{{server}} runs {{version}}, which can purge its streams with Interest retention. This is fixed in {{fixed}}.',
    risk: 'In rare cases, a consumer that is deleted just after it has started makes the server remove all messages of its stream, also those that other consumers still need.',
    avoid:
      'Do not use short-lived consumers on such a stream, or delete a consumer just after its creation or a restart.',
  },
  versionDiverges: {
    evidence: '{{server}} runs {{version}}, in which replicas can come to differ. This is fixed in {{fixed}}.',
    risk: 'In rare cases, replicas hold different contents after a server has been away or a peer was removed.',
    avoid: 'Do not upgrade more than one server at a time.',
  },
  lazySync: {
    title_one: '{{subject}} acknowledges messages before they are on disk',
    title_other: '{{subject}} acknowledge messages before they are on disk',
    evidence: '{{server}} syncs its files every {{interval}}.',
    risk: 'A power failure can lose the latest messages of a stream with one replica, or of one whose servers fail together.',
    steps:
      'Check that replicas are on hosts that do not share their power supply.\nIf no acknowledged message may ever be lost, set sync_interval: always.',
    avoid: 'Do not change it without a load test: it lowers throughput considerably.',
  },
} as const;
