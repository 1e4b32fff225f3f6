/** Why Conclave cannot take the backup that a change needs. */
export type BackupObstacle = 'backupNeedsConnection' | 'backupTooLarge' | 'backupInMemory';

export function isBackupObstacle(reason: RefusalReason): reason is BackupObstacle {
  return reason === 'backupNeedsConnection' || reason === 'backupTooLarge' || reason === 'backupInMemory';
}

/** Why an action is refused. Each reason has its own message. */
export type RefusalReason =
  | 'readOnly'
  /** Only the system account can send it. */
  | 'needsSystemUser'
  /** It needs a spare server, and this user cannot see those that hold nothing of its account. */
  | 'serversUnknown'
  | 'linkNotLive'
  | 'dataTooOld'
  | 'noLeader'
  | 'noMetaLeader'
  | 'domainSilent'
  | 'leaderSilent'
  | 'noOtherMember'
  | 'versionTooOld'
  /** The account's API is not reachable from here. */
  | 'noAccess'
  /** No responding server reports the asset. */
  | 'notReported'
  | 'oneCopy'
  /** The preferred leader is not a responding, in-sync peer. */
  | 'preferredUnfit'
  /** The replica that would or could become the leader lacks messages. */
  | 'successorDamaged'
  /** More would stop with the server that holds the grant to stop. */
  | 'granted'
  /** The requested cluster or tag has no peer that could lead. */
  | 'nobodyThere'
  /** Exactly a quorum of peers respond, so an election could fail. */
  | 'noSpareVote'
  /** A peer change is in progress: `cluster.desired` is set, or there are more replicas than configured. */
  | 'changing'
  | 'notChanging'
  /** The stream has no leader, and the replicas that a cancellation would keep may be unavailable. */
  | 'returnUncertain'
  | 'notACopy'
  /** A responding replica must be moved, not removed. */
  | 'copyAnswers'
  /** An unresponsive replica must be removed, not moved. */
  | 'copySilent'
  | 'othersIncomplete'
  /** An intact replica could be discarded, and its replacement would be copied from a damaged leader. */
  | 'leaderDamaged'
  /** No other server could take the replica. */
  | 'noRoomElsewhere'
  /** Too few servers could take the requested replicas. */
  | 'tooFewServers'
  /** The account has no tier for the requested replica count, or the stream does not fit into its limits. */
  | 'noTier'
  | 'tierTooSmall'
  /** The replica count is unchanged or out of range. */
  | 'sameReplicas'
  /** The configuration was not read. */
  | 'configUnread'
  | 'serverSilent'
  /** The meta group has a leader, so it needs no rescue. */
  | 'hasLeader'
  /** Enough peers respond for an election. */
  | 'quorumThere'
  /** The group has been leaderless for less than ten minutes. */
  | 'tooSoon'
  /** The operator has not confirmed every rescue check. */
  | 'notFenced'
  /** The server's connections were not read. */
  | 'clientUnread'
  | 'clientGone'
  /** Conclave never closes its own connection. */
  | 'ownConnection'
  | 'notAMember'
  /** Only a server that is not responding can be removed. */
  | 'serverAnswers'
  /** The server does not respond to Conclave, but its leader sees it, so it is running. */
  | 'heardElsewhere'
  /** Fewer than a quorum of peers respond, now or after the removal. */
  | 'noQuorum'
  /** Streams have a replica on the server and none on a responding one, and their loss is not confirmed. */
  | 'streamsLost'
  /** Some streams fit on no other server: they would lose the replica or stay. */
  | 'streamsStay'
  /** An account's streams are unknown, and their possible loss is not confirmed. */
  | 'streamsUnknown'
  /** The action is part of a sequence that was cancelled. */
  | 'calledOff'
  /** A crash after the move could lose the only replica; see the fault `moveForgotten`. */
  | 'onlyCopyAtRisk'
  /** A replica of an interest stream would be without its consumers, and discard messages. */
  | 'interestAtRisk'
  /** A run takes no backups, because nobody is there to receive one. */
  | 'needsBackup'
  /** The stream holds more than its limits, at which a new replica would stop. */
  | 'overLimit'
  | 'unknownSetting'
  | BackupObstacle
  | 'backupFailed'
  /** The only replica that would stay is new; see the fault `newReplicaForgotten`. */
  | 'replicaYoung'
  /** Only in the records of earlier releases. */
  | `crash${'DuringMove' | 'DuringScaling' | 'DuringScalingDown' | 'AfterUpdate'}`
  /** A server started too recently. */
  | 'serverYoung'
  /** The restored stream would be closed or a conversion's mirror, or its consumers paused for good. */
  | 'backupInHandover'
  /** A consumer in the backup has a replica count of its own, which the restored stream does not allow. */
  | 'backupConsumerReplicas'
  /** A push consumer of the restored copy would deliver to the subscribers of the original's. */
  | 'copyWouldPush'
  /** Another action on this cluster is not verified yet, in this tab or another one of this browser. */
  | 'anotherRunning'
  /** The user may not publish to the subject, according to the reported permissions or a violation. */
  | 'notPermitted'
  /** The account connection that the request needs is down. */
  | 'accountNotLive'
  /** The audit stream did not store the intent, which this installation requires. */
  | 'auditNotTaken'
  /** The service could not write the audit entry in time, or has not identified the cluster that it belongs to. */
  | 'auditNotSaved'
  /** A name cannot be used in a subject. */
  | 'unsendable'
  /** An asset with that name already exists. */
  | 'nameInUse'
  /** A name is required to verify the result. */
  | 'nameMissing'
  | 'forwardsToServers'
  /** The configuration is malformed, or a server would reject it; the effect lists the fields. */
  | 'configInvalid'
  /** The current state already matches the request. */
  | 'unchanged'
  /** The configuration that this edit is based on has changed. */
  | 'changedMeanwhile'
  /** A sealed stream allows no additions or deletions. */
  | 'sealed'
  | 'deleteDenied'
  | 'purgeDenied'
  /**
   * A purge takes either a sequence or a number to keep, not both.
   * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_api.go#L3726
   */
  | 'twoPurgeLimits'
  | 'filterInvalid'
  /** Beyond the last message. */
  | 'sequenceBeyond'
  | 'sequenceInvalid'
  | 'messageGone'
  | 'messageUnread'
  | 'consumerGone'
  /** The consumer has no leader, or its leader does not respond. */
  | 'consumerUnread'
  /** Created by the servers for internal use. */
  | 'systemMade'
  /** The end of the pause is in the past, by the server's clock. */
  | 'untilPassed'
  | 'notPinned'
  /** The deliver policy does not allow starting at that sequence. */
  | 'resetNotAllowed'
  | 'resetStartMissing'
  /** Interest retention needs every consumer to have the stream's replica count. */
  | 'consumerReplicasDiffer'
  /** The servers would take the removal for an ack of the earlier messages; see `lost-acks.ts`. */
  | 'acksOutstanding'
  | 'acksUnread'
  /** A new mirror or source can empty a replica of its upstream. */
  | 'upstreamAtRisk'
  /** A run has the stream to itself. */
  | 'heldByRun'
  /** The stream was deleted and created again since the plan, or has started again. */
  | 'streamReplaced'
  /** Just before sending, the change would remove more messages than were confirmed. */
  | 'removesMessages';

/** Refusals that an election or a slow reply can cause in a healthy cluster, and that the next poll may clear. */
const transientReasons: ReadonlySet<RefusalReason> = new Set([
  'linkNotLive',
  'dataTooOld',
  'noLeader',
  'noMetaLeader',
  'domainSilent',
  'leaderSilent',
  'noSpareVote',
  'othersIncomplete',
  'copySilent',
  'serverSilent',
  'noQuorum',
  'configUnread',
  'clientUnread',
  'messageUnread',
  'consumerUnread',
  'acksUnread',
  'replicaYoung',
]);

/** Whether it is worth retrying shortly. */
export function isTransientRefusal(reason: RefusalReason): boolean {
  return transientReasons.has(reason);
}
