/** What an action will do, one paragraph per message, and the options that it offers. */
export default {
  consequences: 'Consequences',
  consequence: {
    lost: 'Lost',
    unavailable: 'Unavailable',
    underReplicated: 'Under-replicated',
    quorum: 'Quorum',
    risk: 'Risk',
    change: 'Change',
  },
  untilInSync: 'Until the new replica is in sync.',
  granted: {
    page: '{{server}} may be stopped at any moment: its maintenance was begun on the Maintenance page at {{time}}.',
    script: '{{server}} may be stopped at any moment: a script began its maintenance at {{time}}.',
  },
  mayElect: {
    damaged:
      'Conclave cannot choose the successor, so {{server}} may win. Its replica is damaged: the messages that it lacks could not be read while it leads.',
    stopping:
      'Conclave cannot choose the successor, so {{server}} may win. It is about to stop, which would cause another election.',
    cutOff:
      'Conclave cannot choose a better successor, so {{server}} may win. It lacks a route to another server, whose clients could then not reach it.',
    behind:
      'Conclave cannot choose a better successor, so {{server}} may be asked first. It is behind, which makes the election take longer.',
  },
  election: {
    metaStepDown:
      'During the election (usually well under a second), nothing can be created or changed. Existing streams and consumers keep working.',
    streamStepDown: 'During the election (usually 0.1 s), publishers receive no acknowledgements.',
    consumerStepDown:
      'During the election (up to about a second), no messages are delivered. Some messages may be delivered twice.',
  },
  metaStepDown: '{{leader}} steps down as meta leader, and the peers elect {{candidates}}.',
  streamStepDown: '{{leader}} steps down as leader, and the peers elect {{candidates}}.',
  consumerStepDown: '{{leader}} steps down as leader, and the peers elect {{candidates}}.',
  streamPeerRemove:
    'Removes the replica on {{server}} from the stream. The meta leader creates a new one on {{candidates}}, using the data on {{left}}.',
  streamMove:
    'Creates a new replica on {{candidates}} and, once it is in sync, removes the one on {{server}}. The stream stays available.',
  moveLeader: 'This replica is the leader. Another server takes over, which briefly delays publishers.',
  amount: 'Messages to replicate: {{messages}} ({{bytes}}).',
  choice: 'The meta leader chooses the server, most likely the first one listed.',
  streamCancelMove: 'Cancels the replica change in progress. The stream returns to its previous peers.',
  status: 'Current status: {{status}}',
  streamDelete:
    'Permanently deletes the stream with all its messages and consumers. Messages: {{messages}} ({{bytes}}). Consumers: {{consumers}}. Only a backup can restore them (nats backup stream).',
  unseen:
    'No responding server has a replica of this stream. It is deleted anyway, and servers that are not responding delete their data for it when they return.',
  serverEvacuate_one:
    'Re-creates the replica of {{count}} stream on another server, then removes it from {{server}}. The meta leader chooses the target.',
  serverEvacuate_other:
    'Re-creates the replicas of {{count}} streams on other servers, all at once, then removes them from {{server}}. The meta leader chooses the targets.',
  serverRemove: 'Removes {{server}} from the meta group.',
  metaQuorum: '{{need}} of {{of}} in the meta group (currently {{need0}} of {{of0}}).',
  serverRemoveWarning:
    'Do this only if the server will never return. A server that is down temporarily catches up automatically; one that returns after removal loses its JetStream data.',
  rebuilt_zero: 'No known stream has a replica on this server.',
  rebuilt_one: '{{count}} replicated stream gets a new replica on another server.',
  rebuilt_other: '{{count}} replicated streams each get a new replica on another server.',
  consumersReset:
    'Consumers whose only replica is on this server lose their state, so messages they had acknowledged are delivered again. Conclave knows only those that it saw while the server ran.',
  underReplicated_one: '{{count}} stream stays under-replicated: no other server is eligible.',
  underReplicated_other: '{{count}} streams stay under-replicated: no other server is eligible.',
  lost_one:
    '{{count}} stream has no complete replica on a responding server. It restarts empty or with what remains, at the latest when its last failed server is removed.',
  lost_other:
    '{{count}} streams have no complete replica on a responding server. They restart empty or with what remains, at the latest when their last failed server is removed.',
  unplaced: 'placement not reported',
  unknownAccounts:
    'The streams of these accounts are unknown, and some may have their only replica on this server: {{accounts}}. Sign in to these accounts, or type their names below to accept the loss.',
  notLoaded:
    'Accounts that no server has loaded are not visible here, and some of their streams may have their only replica on this server. In operator mode, this can apply to accounts without clients: connect a client to each one to see its streams. To accept the loss for the rest, add {{all}} to the account names below.',
  scaleUp_one: 'Adds {{count}} replica. Eligible servers: {{candidates}}. The stream stays available.',
  scaleUp_other: 'Adds {{count}} replicas. Eligible servers: {{candidates}}. The stream stays available.',
  scaleDown_one:
    'Removes {{count}} of the replicas on {{present}}. The servers decide which to keep and prefer the leader’s.',
  scaleDown_other:
    'Removes {{count}} of the replicas on {{present}}. The servers decide which to keep and prefer the leader’s.',
  singleReplica:
    'With a single replica, the stream is unavailable whenever its server is down, and losing the disk loses the data. Back up the stream first (nats backup stream).',
  quorum_zero:
    'Writes will need {{need}} of {{of}} replicas (currently {{need0}} of {{of0}}). The stream will not tolerate any server failure.',
  quorum_one:
    'Writes will need {{need}} of {{of}} replicas (currently {{need0}} of {{of0}}). The stream will tolerate {{count}} server failure.',
  quorum_other:
    'Writes will need {{need}} of {{of}} replicas (currently {{need0}} of {{of0}}). The stream will tolerate {{count}} server failures.',
  noGain: 'R{{of}} tolerates no more failures than R{{less}}, and one more replica must confirm each write.',
  onlyReplicas: 'All other settings are sent back exactly as they were read.',
  client: '{{client}} is connected to {{server}} as user {{user}} of account {{account}}.',
  leafNode: '{{client}} is a leaf node. It is connected to {{server}} for account {{account}}.',
  leafNodeClose:
    'Closes the connection immediately. The account’s clients on the leaf node and on this side cannot reach each other until the leaf node reconnects, by default within seconds.',
  metaRescue:
    'Lowers the quorum from {{need0}} of {{of0}} to {{need}} for five minutes, so that {{survivors}} can elect a leader without the other peers.',
  emptyVotes:
    'Enough peers are responding for an election ({{survivors}}), but there is no leader: the vote of a server that restarted with an empty disk does not count. The rescue makes such votes count for five minutes, with a quorum of {{need}}.',
  emptyVotesThen:
    'Meta group changes that were stored only on the lost disks are lost. After the rescue, remove the failed servers here, one at a time. Only then can streams with most of their replicas on failed servers elect a leader. A removed server that returns loses its JetStream data.',
  splitBrain:
    'If {{missing}} is still running somewhere unreachable, there will be two meta groups making independent decisions (split brain). Data may be lost.',
  splitBrainUnidentified_one:
    'If the {{count}} unidentified peer is still running somewhere unreachable, there will be two meta groups making independent decisions (split brain). Data may be lost.',
  splitBrainUnidentified_other:
    'If any of the {{count}} unidentified peers is still running somewhere unreachable, there will be two meta groups making independent decisions (split brain). Data may be lost.',
  splitBrainMixed_one:
    'If {{missing}} or the {{count}} unidentified peer is still running somewhere unreachable, there will be two meta groups making independent decisions (split brain). Data may be lost.',
  splitBrainMixed_other:
    'If {{missing}} or any of the {{count}} unidentified peers is still running somewhere unreachable, there will be two meta groups making independent decisions (split brain). Data may be lost.',
  rescueThen:
    'Within those five minutes, you must remove the failed servers here, one at a time. Only then can streams with most of their replicas on failed servers elect a leader. A removed server that returns loses its JetStream data.',
  leaderless: 'The meta group has had no leader for {{duration}}.',
  clientNudge:
    'Sends the client a lame duck mode notice, as if its server were about to shut down. Some clients then reconnect to another server; others stay connected. The server does not close the connection.',
  clientClose: 'Closes the connection immediately. Clients usually reconnect automatically, to this server or another.',
  serverReload:
    '{{server}} reloads its configuration file. Changes take effect immediately, and users whose settings changed are disconnected. If the reload fails, the server keeps its current configuration.',
  reloadCheck:
    'Validate the file on the host first: run nats-server -t -c with the path of the file. Other servers are not reloaded.',
  peerRemoveWarning:
    'Do this only if the server will never return. A server that is down temporarily catches up automatically.',
  streamCreate_one: 'Creates a stream with {{count}} replica.',
  streamCreate_other: 'Creates a stream with {{count}} replicas.',
  streamPlaced: 'Eligible servers: {{candidates}}. The meta leader decides the placement.',
  problems: 'The server would reject these settings: {{fields}}.',
  notJson: 'The configuration is not valid JSON.',
  change: '{{field}}: {{before}} → {{after}}',
  changeFromDefault: '{{field}}: default → {{after}}',
  changeToDefault: '{{field}}: {{before}} → default',
  moreChanges_one: '{{count}} more setting changes.',
  moreChanges_other: '{{count}} more settings change.',
  final: 'Cannot be undone: {{fields}}.',
  sealed: 'Sealing is permanent: no messages can be added to the stream or removed from it afterwards.',
  moves: 'This change adds or removes replicas. The stream stays available.',
  purge_one: 'Deletes {{count}} message out of {{of}} in the stream.',
  purge_other: 'Deletes {{count}} messages out of {{of}} in the stream.',
  purgeAtMost_one: 'Deletes at most {{count}} message out of {{of}} in the stream.',
  purgeAtMost_other: 'Deletes at most {{count}} messages out of {{of}} in the stream.',
  purgeThen:
    'Sequence numbers are not reset. Mirrors and streams that source from this stream keep the messages they already have.',
  purgeConsumers_one: '{{count}} consumer will never receive purged messages that have not been delivered to it yet.',
  purgeConsumers_other:
    '{{count}} consumers will never receive purged messages that have not been delivered to them yet.',
  message: 'Deletes the message on {{subject}}, stored at {{time}} ({{bytes}}).',
  messageErase: 'The message data is overwritten on disk before the space is freed.',
  messageKeep: 'The message data remains on disk until the space is reused.',
  consumerCreate: 'Creates a consumer on this stream.',
  consumerUpdate: 'Delivery and acknowledgement state is preserved.',
  consumerDelete: 'Deletes the consumer and its delivery and acknowledgement state.',
  messagesStay: 'The messages stay in the stream.',
  consumerDeleteCounts:
    'Outstanding acks: {{ackPending}}. Unprocessed messages: {{pending}}. Waiting pulls: {{waiting}}.',
  consumerBound: 'A client is currently bound to this consumer.',
  consumerRecreated:
    'A client that creates its consumer when it is missing will re-create it and start from the beginning.',
  consumerUnread: 'The consumer is not responding, so its backlog is unknown.',
  consumerPause:
    'No messages are delivered until {{until}}. Clients can still acknowledge messages they have already received.',
  consumerPauseLeft: 'That is {{left}} from now, according to the server’s clock.',
  consumerPausedUntil: 'The consumer is currently paused until {{until}}.',
  consumerResume: 'Delivery resumes immediately. Unprocessed messages: {{pending}}.',
  consumerReset:
    'Delivery restarts at sequence {{to}}, or at the next message after it that matches this consumer. From there on, messages that were already acknowledged are delivered again.',
  consumerResetBefore:
    'Last delivered sequence: {{delivered}}. Ack floor: {{floor}}. Outstanding acks: {{ackPending}}.',
  consumerUnpin: 'Group {{group}} is pinned to {{client}}. After unpinning, the next client that pulls is pinned.',
  consumerUnpinSince:
    'Group {{group}} has been pinned to {{client}} since {{since}}. After unpinning, the next client that pulls is pinned.',
  moreNames: {
    and: '{{names}} and {{more}} more',
    or: '{{names}} or {{more}} more',
  },
  rescue: {
    refused: '{{server}} rejected the request: {{description}}.',
    remove:
      'Remove the failed servers now, one at a time. Five minutes after the request, quorum returns to a majority of all peers. If too few are responding then, the meta group loses its leader.',
    checks: 'Confirm before continuing',
    check: {
      off: 'The missing servers are shut down: their processes have exited and are not just cut off from the network.',
      stayOff: 'They cannot restart automatically: no supervisor, orchestrator or reboot will start them.',
      noneElsewhere:
        'They are not running on the other side of a network partition, and their disks are backed up or written off.',
    },
  },
  pick: {
    pauseFor: 'Pause for',
    pauseTimes: {
      quarter: '15 minutes',
      hour: '1 hour',
      shift: '8 hours',
      day: '24 hours',
      week: '7 days',
      other: 'Custom…',
    },
    pauseUntil: 'Until',
    pauseUntilHint: 'In this browser’s local time.',
    resetTo: 'Redeliver from',
    resetFloor: 'The ack floor (repeats the outstanding messages)',
    resetSequence: 'A specific sequence',
    sequence: 'Sequence',
    purgeSubject: 'Subject',
    purgeSubjectHint: 'Wildcards are allowed. Leave empty for all subjects.',
    purgeWhat: 'Messages to purge',
    purgeAll: 'All',
    purgeUpTo: 'All before a sequence',
    purgeKeep: 'All but the newest',
    purgeSequence: 'First sequence to keep',
    purgeKept: 'Messages to keep',
    deletion: 'Method',
    deletePlain: 'Delete',
    deleteErase: 'Delete and overwrite on disk',
  },
} as const;
