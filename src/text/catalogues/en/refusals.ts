/** Why an action is refused. */
export default {
  readOnly: 'This user is a read-only observer. Sign in as a system account user to make changes.',
  linkNotLive: 'The connection to the cluster is down or not responding.',
  dataTooOld: 'The data is out of date. Wait for the next poll.',
  noLeader: 'There is no leader to perform this action.',
  noMetaLeader: 'The meta group has no leader, so nothing can be created or changed.',
  domainSilent: 'No server of this JetStream domain is responding.',
  leaderSilent: 'The leader is not responding.',
  noOtherMember: 'No peer can take over: a successor must be responding, seen by the leader and have the data.',
  versionTooOld: 'At least one server runs a version that does not support this action.',
  noAccess: 'Conclave cannot reach the JetStream API of this account.',
  notReported: 'No responding server reports this stream or consumer.',
  oneCopy: 'There is only one replica.',
  preferredUnfit: 'The selected server is not responding, is not in sync, or lacks a route to another server.',
  successorDamaged:
    'A damaged replica would or could become the leader, and the messages that it lacks could then not be read. First choose Repair… in the stream’s menu.',
  granted:
    'A server is in maintenance and may stop at any moment. This action could make more stop with it. Wait until the maintenance has ended, or cancel it.',
  nobodyThere: 'No peer in the selected cluster or with the selected tag is responding and able to take over.',
  noSpareVote: 'Only just enough peers for a quorum are responding, so an election could fail.',
  changing: 'A replica change is in progress.',
  notChanging: 'No replica change is in progress.',
  returnUncertain:
    'The stream has no leader, and the replicas it would roll back to may be on servers that are not responding. Start those servers first.',
  onlyCopyAtRisk:
    'Before nats-server 2.10.9, a server that crashes within two minutes of receiving a moved replica restarts without its messages, and an R1 stream has no other replica. Upgrade the servers, or add replicas first.',
  interestAtRisk:
    'With Interest retention, a replica would be without its consumers during this change, and would discard messages. Conclave avoids that by using Limits retention meanwhile, but cannot here. It needs nats-server 2.10.9 or newer, access to the account, half of the stream’s limits on messages and bytes free, and room in them for its recent messages, no limit for each subject, and an edit that changes nothing else. With three or more replicas, a follower can move without that, so let the leader step down first. Otherwise, sealed streams and those that the servers create have no safe way: back them up, and restore them where you need them.',
  unknownSetting:
    'The backup has a setting that Conclave does not know, so a copy might not behave the same. Restore it under its own name, or upgrade Conclave.',
  overLimit:
    'The stream holds more than its limits, so a new replica would lack the newest messages. Raise the limits, or purge the stream down to them.',
  needsBackup:
    'On these versions of nats-server, a crash during this change can lose the stream’s messages. Make the change from the stream’s own page, where Conclave backs it up first.',
  backupNeedsConnection:
    'A crash during this change can lose the stream’s messages, so Conclave backs it up first. Sign in to its account for that.',
  backupTooLarge:
    'A crash during this change can lose the stream’s messages, and it is too large for Conclave to back up first. Bring it below 4 GiB, or use the nats CLI.',
  backupInMemory:
    'A crash during this change can lose the stream’s messages, and servers before 2.15 cannot back up a stream in memory. Upgrade them, or convert the stream to file storage.',
  backupFailed:
    'The backup that this change needs has failed. Try again, or choose “Back up…” in the stream’s menu to see why.',
  replicaYoung:
    'The replica that would stay is new, and its server would forget it in a crash. Scaling down is possible in about a minute.',
  crashDuringMove: 'A crash during the change could have lost messages.',
  crashDuringScaling: 'A crash during the change could have lost messages.',
  crashDuringScalingDown: 'A crash during the change could have lost messages.',
  crashAfterUpdate: 'A crash during the change could have lost messages.',
  notACopy: 'This server holds no replica of the stream.',
  copyAnswers: 'This replica is responding. Move it instead of removing it.',
  copySilent: 'This replica is not responding. It can be removed, but not moved.',
  leaderDamaged:
    'A stream’s leader lacks messages, and this could copy the damage or discard an intact replica. Make an intact replica the leader first.',
  othersIncomplete:
    'Some replicas are not responding or are missing messages, so a replica that would be removed may still be needed.',
  noRoomElsewhere: 'No other server is eligible for the replica.',
  tooFewServers:
    'Too few servers are eligible for this many replicas. Check free storage, placement tags, the cluster and the number of servers.',
  noTier:
    'The account has no tier for this number of replicas. To rebuild a damaged replica without scaling, move it to another server.',
  tierTooSmall:
    'The stream does not fit into the limits of the account’s tier for this number of replicas. To rebuild a damaged replica without scaling, move it to another server.',
  sameReplicas: 'The stream already has this many replicas.',
  configUnread: 'The configuration could not be read.',
  hasLeader: 'The meta group has a leader, so no rescue is needed.',
  quorumThere:
    'Enough peers are responding for an election, which usually takes seconds. A rescue is possible after ten minutes without a leader.',
  tooSoon:
    'The meta group has had no leader for less than ten minutes. Start the missing servers first: that restores quorum.',
  notFenced: 'Confirm all three checks. Conclave cannot verify them for you.',
  serverYoung:
    'A server started less than a minute ago. About 30 seconds after starting, it deletes unassigned consumers, which would include those of a running restore. Try again in a minute.',
  backupInHandover:
    'This backup was made while a conversion or failover held the stream, so restore one from before or after that run, or read its messages in a copy that has another name as its only subject.',
  backupConsumerReplicas:
    'A consumer in this backup has its own replica count, which does not fit this stream’s, so restore with the backup’s replica count or use a backup without consumers.',
  copyWouldPush:
    'A push consumer in this backup would deliver messages to the original’s subscribers again, so use a backup without consumers or restore into another account.',
  serverSilent: 'This server is not responding.',
  clientUnread: 'The connections of this server could not be read.',
  clientGone: 'This connection is already closed.',
  ownConnection: 'This connection belongs, or may belong, to this console.',
  notAMember: 'This server is not a peer of the meta group.',
  heardElsewhere:
    'This server is not responding to Conclave, but another server is still in contact with it. The server is running: check the network path to it.',
  serverAnswers: 'This server is responding. Removing it would disable its JetStream and make its data inaccessible.',
  noQuorum: 'Too few peers are responding for a quorum, either now or after the removal.',
  streamsLost:
    'Streams would be lost. Delete them, or accept the loss by typing the server name and the number of lost streams below.',
  streamsStay: 'Some streams have no other eligible server. They would lose a replica or stay on this server.',
  streamsUnknown: 'More streams could be lost: the streams of at least one account cannot be read.',
  anotherRunning: 'Another peer change is in progress, started from this or another Conclave page.',
  needsSystemUser: 'This needs a system user, which Conclave does not have.',
  serversUnknown:
    'Conclave cannot check that another server can take a replica, because this user sees only the servers of its streams.',
  notPermitted: 'This user is not permitted to publish to the request subject.',
  accountNotLive: 'The connection for this account is down or not responding.',
  auditNotTaken:
    'The audit stream did not accept the entry, which this installation requires before sending. Check the stream and this user’s permission for its subject. In an emergency, an administrator can open a single action again and send it anyway.',
  auditNotSaved: 'The audit entry could not be saved. Check the service’s disk space, or try again in a minute.',
  calledOff: 'The action was cancelled.',
  unsendable: 'A name in the request cannot be used in a subject.',
  nameInUse: 'This name is already in use.',
  forwardsToServers:
    'Messages could be republished or delivered to a subject of the servers. Choose a destination that begins with a token of your own.',
  nameMissing: 'A name is required.',
  configInvalid: 'The server would reject this configuration.',
  unchanged: 'Nothing would change.',
  changedMeanwhile: 'The configuration was changed elsewhere. Review what this action would change now.',
  sealed: 'The stream is sealed: no messages can be added or removed.',
  deleteDenied: 'The stream does not allow deleting individual messages (deny_delete).',
  purgeDenied: 'The stream does not allow purging (deny_purge).',
  twoPurgeLimits: 'Specify either a sequence or a number of messages to keep, not both.',
  filterInvalid: 'This is not a valid subject.',
  sequenceBeyond: 'The sequence is past the end of the stream.',
  sequenceInvalid: 'Enter an integer of 1 or more.',
  messageGone: 'There is no message at this sequence.',
  messageUnread: 'The message could not be read.',
  consumerGone: 'The consumer does not exist.',
  consumerUnread: 'The consumer could not be read: it has no leader, or its leader is not responding.',
  systemMade: 'The servers created this stream or consumer for internal use and manage it themselves.',
  untilPassed: 'That time is in the past, according to the server’s clock.',
  notPinned: 'The group is not pinned to any client.',
  resetStartMissing: 'Enter where delivery restarts.',
  resetNotAllowed: 'The consumer’s deliver policy does not allow it to start at this sequence.',
  consumerReplicasDiffer:
    'Interest retention needs every consumer to have as many replicas as the stream. Change the replicas of its consumers first.',
  acksOutstanding:
    'A consumer with the ack policy “all” has outstanding acks, and the servers may take this removal for an ack of all earlier messages. Wait until its acks have arrived, or upgrade to 2.14.11 or 2.15.4.',
  acksUnread:
    'The consumers could not be read, and the servers may take this removal for an ack of their earlier messages. Try again when all consumers respond.',
  upstreamAtRisk:
    'A server may run nats-server 2.11 or 2.12, where a new mirror or source can empty a replica of an upstream with Interest retention. Give the upstream Limits retention first, or upgrade all servers to 2.14.',
  heldByRun:
    'A run is working on this stream. Wait until it is over, or cancel it. You can still raise the stream’s limits.',
  streamReplaced:
    'The stream has been created again, or has started again, since your review. Review the action again.',
  removesMessages: 'The change would now delete more messages than your review showed. Review the action again.',
  planChanged: 'The leader, peers, consumers or configuration changed during your review. Review the action again.',
} as const;
