/** The texts of findings: see `describeFinding`. Each line of `steps` is a step. */
export default {
  streamUnreachable: {
    title_one: '{{subject}} is unavailable',
    title_other: '{{subject}} are unavailable',
    evidence: 'No replica is on a responding server. Missing: {{servers}}.',
    risk: 'Nothing can be read or written. Messages in file storage return with the missing servers, if their disks are intact.',
    steps:
      'Start the missing servers with their own names and disks. Only this loses nothing.\nIf only the machine is lost, start a server with the same name on its disk, or on a copy of its store directory.\nLast resort, if the disk is permanently lost: remove the server. Every stream that was only there is created again, empty.\nIf you have a backup, delete the empty stream and restore it. Messages newer than the backup are lost.',
    avoid: 'Do not remove a server whose disk may still be readable: if it returns afterwards, it deletes its data.',
  },
  streamOffline: {
    title_one: '{{subject}} is offline on its servers',
    title_other: '{{subject}} are offline on their servers',
    evidence: 'The servers report: {{reason}}',
    risk: 'Nothing can be read or written. The data is still there.',
    withoutCluster:
      '{{server}} now runs without a cluster, and cannot run replicated streams. It still has their files.',
    unrecovered: '{{server}} has the files, but could not recover them when it started.',
    steps:
      'Run the servers on the version that created the stream, or a later one.\nFind the reason in the log of {{server}}, and undo that change. It may be a removed cluster block, another encryption key or an older version.\nPut the cluster block back into the configuration of {{server}}, and start all servers.\nTo continue with one server, first scale the streams to R1 on it, while the cluster runs.',
    avoid: 'Do not edit, purge or delete the stream, and do not create it again.',
  },
  streamNoQuorum: {
    title_one: '{{subject}} has lost quorum',
    title_other: '{{subject}} have lost quorum',
    evidence: '{{first}} has {{have}} of {{of}} replicas and needs {{need}}. Missing: {{servers}}.',
    risk: 'Writes fail and consumers receive nothing. The remaining replicas keep their data.',
    steps:
      'Start the missing servers with their own names and disks. Only this loses nothing.\nIf they are permanently lost, make sure that they cannot start again, and copy the store directory of the remaining replica.\nLast resort: remove the lost servers, one after the other. Spare servers then copy the remaining replica. Messages that it had not received are lost, as are the streams that the plan lists. If the meta group has lost quorum too, repair that first.',
    avoid: 'Do not remove a responding replica, and do not delete or scale the stream.',
  },
  streamLeaderless: {
    title_one: '{{subject}} has no leader',
    title_other: '{{subject}} have no leader',
    evidence: '{{have}} of {{of}} replicas of {{first}} respond, enough for an election, but none has won for 15 s.',
    risk: 'Writes fail and consumers receive nothing.',
    steps:
      'Check that the stream’s servers have routes to each other. Once a missing route is back, they elect a leader.\nCheck their storage. A server that has reached max_file_store does not stand for election until it has room again.\nIf the stream was being moved, use Cancel change on its page.\nOtherwise restart one of its servers.',
    avoid: 'Do not delete the stream or remove peers.',
  },
  streamReduced: {
    title_one: '{{subject}} is under-replicated',
    title_other: '{{subject}} are under-replicated',
    evidence: 'Missing: {{servers}}. Reads and writes still work. Streams with no fault tolerance left: {{fragile}}.',
    risk: 'A stream with no fault tolerance stops when another of its servers fails.',
    steps:
      'Bring the missing servers back.\nIf one is permanently gone, use Remove peer on each stream’s page, so that a spare server takes over its replica.',
    avoid: 'Do not stop or restart another server.',
  },
  streamsDropped: {
    title_one: '{{subject}} was lost in a restart',
    title_other: '{{subject}} were lost in a restart',
    evidence:
      'Messages lost: at least {{messages}}. Held before: {{streams}}. Restarted: {{servers}}. Conclave saw no request to delete.',
    risk: 'A stream that is created again does not have its messages. Other servers may lose theirs too when they restart.',
    steps:
      'Stop any further restarts, and copy the store directory of each server that has not restarted yet.\nCheck that the store directory is on the right disk or volume, and search the log for “orphaned stream”.\nIf the old data exists, stop the servers, put it back and start them. Otherwise restore the streams from a backup.\nWithout a backup, create the streams and their consumers again, and close this incident.',
    avoid: 'Do not restart or remove another server, and do not save the expected assets again yet.',
  },
  streamRewound: {
    title_one: '{{subject}} lost messages in a restart',
    title_other: '{{subject}} lost messages in a restart',
    evidence:
      'Messages lost: at least {{messages}}. Held before: {{streams}}. Restarted: {{servers}}. Conclave saw no limit or request that explains it.',
    risk: 'Stored messages are missing. If new messages reuse their sequences, consumers and mirrors may skip them.',
    steps:
      'Stop the publishers, and check that {{servers}} started with the right disk and store directory.\nIf the old data exists, stop the server, put the data back and start it.\nOtherwise restore the stream from a backup or a mirror, or give the messages up and close this incident.',
    avoid: 'Do not restart another server before you know why the data is missing.',
  },
  inMemory: {
    evidence:
      'Messages that a consumer had not processed: at least {{messages}}. Held before: {{streams}}. Restarted: {{servers}}.',
    risk: 'A stream in the memory of one server loses its messages at every restart.',
    steps:
      'If these messages matter, have their publishers send them again.\nTo keep messages across a restart, give the stream three replicas, or create it with file storage.\nClose this incident.',
    avoid: 'Do not look for the messages on a disk: they were never written to one.',
  },
  streamsVanished: {
    title_one: '{{subject}} has vanished from running servers',
    title_other: '{{subject}} have vanished from running servers',
    evidence:
      'Messages out of reach: at least {{messages}}. Held before: {{streams}}. Servers: {{servers}}. Conclave receives the account’s advisories, and saw no deletion.',
    accountOff:
      'The servers no longer run JetStream for {{accounts}}. Messages out of reach: at least {{messages}}. Held before: {{streams}}.',
    risk: 'Publishers and consumers fail. The messages may still be on disk.',
    steps:
      'Undo the change that removed {{accounts}} or its JetStream: in the servers’ configuration, followed by a reload, or in the account’s JWT. Streams on disk then come back with their messages. In a cluster, they get a leader again only after you have restarted its servers one after another. Each restart empties that server’s memory streams with one replica, in every account.\nCopy the store directory of each server, and read its log.\nIf the streams do not come back, restore them from a backup.\nIf they are meant to be gone, close this incident.',
    avoid: 'Do not restart a server or create the streams again while they are missing.',
  },
  lostInMove: {
    title_one: '{{subject}} lost data in a change of replicas',
    title_other: '{{subject}} lost data in a change of replicas',
    evidence:
      'Messages missing: at least {{messages}}, on {{servers}}. Held before: {{streams}}. Conclave saw no limit or request that explains it.',
    consumers:
      'Consumers that are gone or have lost their position: {{consumers}}. Messages missing: at least {{messages}}. Held before: {{streams}}.',
    onlyConsumers: 'Consumers that are gone or have lost their position: {{consumers}}. Held before: {{streams}}.',
    risk: 'Consumers can miss messages, or get them again. A replica that lacks messages can become the leader.',
    steps:
      'Compare the replicas and the consumers on the stream’s page.\nIf one replica still has the messages, make it the leader and rebuild the others from it.\nOtherwise restore the stream from a backup or a mirror, or have the messages published again.\nClose this incident when that is done, or when you give the data up.',
    avoid: 'Do not restart a server or move the leader before you know which replica has the messages.',
  },
  clusterUnrecognised: {
    title: 'Nothing is recognised: rebuilt, or another cluster?',
    evidence:
      'No server process and no stream at this address is one that Conclave knows. Streams before: {{total}}. They held: {{streams}}.',
    risk: 'Either all data is gone, or the address leads to another cluster, which any action would now change.',
    steps:
      'Check that the address leads to the right servers, and that they started with their own disks or volumes.\nIf they did not, correct that. The question ends when one of the old streams is back.\nOtherwise say which cluster it is, with the button in this guide.',
    avoid: 'Do not create or restore streams before you know which cluster this is.',
  },
  consumerUnavailable: {
    title_one: '{{subject}} is unavailable',
    title_other: '{{subject}} are unavailable',
    evidence: '{{first}} has {{have}} of {{of}} replicas and needs {{need}}. Missing: {{servers}}.',
    risk: 'The stream works, but these consumers deliver nothing.',
    steps:
      'Bring the missing servers back.\nAfterwards, give the consumer as many replicas as its stream, with Edit on its page.',
    avoid: 'Do not remove the missing servers or delete the consumer: it would lose its position.',
  },
  consumerLeaderless: {
    title_one: '{{subject}} has no leader',
    title_other: '{{subject}} have no leader',
    evidence: '{{have}} of {{of}} replicas of {{first}} respond, and none has been the leader for 30 s.',
    risk: 'The stream works, but these consumers deliver nothing.',
    steps:
      'Check on the Topology page that the consumer’s servers have routes to each other.\nRestart one of its servers.',
    avoid: 'Do not delete the consumer before you have noted its ack floor.',
  },
  replicasDiffer: {
    title_one: '{{subject}} has replicas with different contents',
    title_other: '{{subject}} have replicas with different contents',
    evidence:
      '{{first}} differs on {{servers}}. Messages: {{messages}}. Sequences: {{sequences}}. Bytes: {{sizes}}. The fullest replica is on {{fullest}}, and the leader is {{leader}}.',
    risk: 'What clients read depends on which replica is the leader. The servers do not repair this, and the stream’s page may still show every replica as in sync.',
    steps:
      'Check which replica is right. It is usually the fullest, unless that one keeps messages that were acknowledged or deleted.\nNo majority holds these messages. Check that they were not removed on purpose: a rebuild from {{fullest}} brings them back.\nNo replica is known to be right in every message. Copy the stream’s folder on each server. Then make the best replica the leader, scale to one replica and back, and publish what it lacks again.\nMake {{fullest}} the leader of {{first}}. The rebuild is offered here once it is.\nStep down the leader of {{first}} until {{fullest}} is elected: before 2.11, you cannot choose. The rebuild is offered here once it is.\nBack up {{first}}. The backup is taken from its leader.\nReplace the damaged replica with a copy of the leader’s. Messages that only the damaged one has are lost.\nVerify the replicas again. This finding stays until they are found equal.',
    avoid:
      'Do not restart, evacuate or remove the server of a good replica, and do not scale while a wrong replica is the leader.',
  },
  replicaConfigDiffers: {
    title_one: '{{subject}} has another configuration on {{server}}',
    title_other: '{{subject}} have another configuration on {{server}}',
    evidence: 'For {{first}}, {{server}} and the leader {{leader}} differ in: {{fields}}.',
    risk: 'The replicas apply different rules, so their contents can drift apart, and behaviour changes with the leader.',
    steps:
      'Search the log of {{server}} for a failed update.\nRestart {{server}}, so that it applies the meta group’s configuration again.',
    avoid: 'Do not make {{server}} the leader.',
  },
  replicaPeersDiffer: {
    title_one: '{{subject}} has other peers on {{server}}',
    title_other: '{{subject}} have other peers on {{server}}',
    evidence: 'For {{first}}, {{server}} reports another Raft group or other peers than the leader {{leader}}.',
    risk: 'The servers count votes differently, so two leaders could be elected, or none.',
    steps:
      'Back up the stream, and check on the Meta group page that {{server}} is in sync.\nRestart {{server}}, so that it reads its assignments again.',
    avoid: 'Do not move, scale or remove replicas until the servers agree.',
  },
  replicaDetached: {
    title_one: '{{subject}} lacks its replica on {{servers}}',
    title_other: '{{subject}} lack their replicas on {{servers}}',
    evidence: 'Responding to Conclave, but not in contact with the leader of {{first}}: {{servers}}.',
    risk: 'These replicas receive nothing and do not vote, so the next failure may stop the others.',
    steps:
      'If the server has just started, wait until it has recovered its streams.\nCheck its routes on the Topology page, and its health on its own page.\nRestart it.',
    avoid: 'Do not stop or restart another server.',
  },
  replicaCountShort: {
    title_one: '{{subject}} has fewer replicas than configured',
    title_other: '{{subject}} have fewer replicas than configured',
    evidence: '{{first}} is configured as R{{configured}} and has {{of}}. No server is building another.',
    risk: 'The stream tolerates fewer failures than its configuration says.',
    steps:
      'Check that enough servers are eligible. If not, add one: it takes over the missing replica when it joins.\nIf a server is eligible and the replica still does not appear, back up the stream.\nRebuild its replicas from the leader’s.',
    avoid: 'Do not remove a peer or evacuate a server.',
  },
  replicaBehind: {
    title_one: '{{subject}} is behind on {{server}}',
    title_other: '{{subject}} are behind on {{server}}',
    evidence:
      'Lag of {{first}}, in messages or Raft entries: {{lag}}. Streams among them that allow direct gets: {{direct}}.',
    risk: 'This replica cannot take over at once. Direct gets, which KV buckets use, may return old values from it.',
    steps:
      'Watch on the Replica lag page whether the lag shrinks.\nCheck the CPU, the disk and the routes of {{server}}.\nIf {{server}} stays too slow for the load, move the replica to another server.',
    avoid: 'Do not make {{server}} the leader, and do not stop another server.',
  },
  catchUpStuck: {
    title_one: '{{subject}} is not catching up on {{server}}',
    title_other: '{{subject}} are not catching up on {{server}}',
    evidence:
      'The replica of {{first}} stores nothing, although it is behind. Lag: {{lag}}. Streams among them that allow direct gets: {{direct}}.',
    risk: 'The missing messages have one replica less. Direct gets, which KV buckets use, may return old values from it.',
    steps:
      'Check the log and the disk of {{server}}.\nStep down the stream’s leader, so that another replica sends the missing messages. From 2.11 on, choose one that is in sync. If the same leader is elected again, continue with the next step.\nRepair what the log shows, such as the disk or the permissions of its routes, and restart {{server}}.\nIf it is still stuck, back up the stream and rebuild its replicas from the leader’s.',
    avoid: 'Do not make {{server}} the leader, and do not stop another server.',
  },
  reconfigurationStuck: {
    title_one: 'A replica change of {{subject}} is stuck',
    title_other: 'Replica changes of {{subject}} are stuck',
    evidence: 'The change of {{first}} makes no progress. Not in sync: {{servers}}. Status: {{status}}',
    risk: 'The stream does not have the replicas that were asked for, and cannot be moved or scaled meanwhile.',
    steps:
      'Check that the servers it waits for are running and have free storage.\nOtherwise use Cancel change on the stream’s page.',
    avoid: 'Do not stop the servers that hold the data, and do not start another change.',
  },
  temporarySettings: {
    title_one: '{{subject}} still has the temporary settings of a move',
    title_other: '{{subject}} still have the temporary settings of a move',
    evidence: 'Conclave gave {{first}} Limits retention to move it safely, and has not set it back to Interest.',
    risk: 'With Limits retention, the stream keeps acknowledged messages until it is full, and then refuses new ones.',
    steps:
      'Check that all replicas of the stream are in sync, and hold the same messages.\nUse “Set back temporary settings” on the stream’s page.\nIf the stream is not yet where you wanted it, move or scale it again.',
    avoid: 'Do not set the stream back while a replica is missing or behind.',
  },
  leaderUnstable: {
    title_one: 'The leader of {{subject}} keeps changing',
    title_other: 'The leaders of {{subject}} keep changing',
    evidence:
      '{{first}} had {{changes}} leader changes within {{window}}, with no server stopped. Its servers: {{servers}}.',
    risk: 'Each election interrupts publishers and consumers.',
    steps:
      'Check on the Activity page whether someone requested the step-downs.\nCheck the CPU and the disks of these servers, and their routes on the Topology page.',
    avoid: 'Do not step down or balance leaders now.',
  },
  uniqueTagShared: {
    title_one: '{{subject}} has replicas that share a unique tag',
    title_other: '{{subject}} have replicas that share a unique tag',
    evidence:
      '{{first}} is on {{sharing}}, which share {{tag}}. The servers’ unique_tag forbids that for new replicas.',
    risk: 'One failure of {{tag}} takes several replicas at once.',
    steps:
      'Check on the Servers page that the tags are right.\nUse Move replica on the stream’s page for one of these replicas.',
    avoid: 'Do not maintain these servers at the same time.',
  },
  placementUnmet: {
    title_one: 'Too few servers match the placement of {{subject}}',
    title_other: 'Too few servers match the placement of {{subject}}',
    evidence: '{{first}} is R{{of}} and requires {{tags}}. Servers that match: {{matching}}.',
    risk: 'The stream works where it is, but a lost replica cannot be rebuilt.',
    steps:
      'Check on the Servers page whether a tag was changed by mistake.\nGive enough servers these tags, or change the placement with Edit on the stream’s page.',
    avoid: 'Do not remove a peer or evacuate a server.',
  },
  noRoomToRebuild: {
    title_one: 'No spare server has room for {{subject}}',
    title_other: 'No spare server has room for {{subject}}',
    evidence: '{{first}} is on {{servers}}. Too little unreserved storage, or at max_ha_assets: {{spares}}.',
    risk: 'If a server is lost, its replica cannot be rebuilt elsewhere.',
    steps:
      'Check the reservations on the Placement page.\nRaise the limits of a spare server, lower max_bytes of streams that do not need it, or add a server.',
    avoid: 'Do not remove a peer or evacuate a server.',
  },
  haAssetLimit: {
    title_one: '{{subject}} has reached max_ha_assets',
    title_other: '{{subject}} have reached max_ha_assets',
    evidence: 'Replicated streams and consumers on {{server}}: {{assets}}. Limit: {{limit}}.',
    risk: 'No further replicated stream is placed there, so creating one may fail.',
    steps:
      'Look on the Consumers page for replicated consumers that are unused or need only one replica.\nRaise max_ha_assets, or add servers.',
    avoid: 'Do not evacuate another server.',
  },
  replicasInOneZone: {
    title_one: '{{subject}} has all replicas in one zone',
    title_other: '{{subject}} have all replicas in one zone',
    evidence: '{{first}} is on {{servers}}, all in {{zone}}, although another zone has an eligible server.',
    risk: 'A failure of that zone makes the stream unavailable.',
    steps:
      'See on the Failure impact page what the zone’s failure would stop.\nUse Move replica on the stream’s page, with the tag of another zone.\nSet unique_tag on the servers, so that new streams are spread.',
    avoid: 'Do not move several replicas of one stream at once.',
  },
  leadersUneven: {
    title_one: '{{subject}} is the leader of too many streams',
    title_other: '{{subject}} are the leaders of too many streams',
    evidence: '{{server}} is the leader of {{leads}} replicated streams. An even share would be {{even}}.',
    risk: 'It does more of the work, and its failure interrupts more streams.',
    steps:
      'Preview the moves with Balance leaders on the Placement page.\nRun them at a quiet time: each interrupts writes briefly.',
    avoid: 'Do not balance while a replica is behind.',
  },
  haAssetsMany: {
    title_one: '{{subject}} runs many Raft groups',
    title_other: '{{subject}} run many Raft groups',
    evidence: '{{server}} holds {{assets}} replicated streams and consumers.',
    risk: 'Each has its own heartbeats and elections, so restarts and failovers take longer.',
    steps:
      'Look on the Consumers page for replicated consumers that are unused or need only one replica.\nAdd servers, or combine streams.',
    avoid: 'Do not restart the next server before this one has caught up.',
  },
} as const;
