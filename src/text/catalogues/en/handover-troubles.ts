/** Why a conversion, a failover or the return of an origin has not started, or has stopped. */
export default {
  planChanged: 'Not started: the stream or its consumers have changed. Read the new plan, and confirm again.',
  notSaved: 'The service cannot write to its state folder, so it could not continue after a restart. Repair its disk.',
  edited: 'The stream’s settings were changed after the plan was made. Cancel this run, and start again.',
  streamGone:
    'One of the two streams has been deleted or created again, or has lost messages. Conclave deletes nothing.',
  nameTaken: 'Another client has created a stream under the name that is needed. Conclave leaves that stream alone.',
  stalled:
    'The mirror has copied nothing for 30 s. Check its link to the origin, and the room on its servers and in its account.',
  replicasBehind: 'A replica is missing or behind. Resume when all servers are back.',
  replicaShort:
    'The server {{server}} has restarted, and its replica of {{to}} lacks messages. {{from}} is still there. Verify the replicas of {{to}}, repair them as offered, and then resume.',
  consumersSilent: 'A consumer has no leader that responds, so its position is unknown.',
  noFloor: 'A consumer has not acknowledged its first message, so its position is unknown. Resume when it has.',
  leaderDamaged:
    'The leader of the old stream lacks messages that another of its replicas holds. Make an intact replica the leader, cancel or give up this run, and repair the stream.',
  superseded:
    'The old origin holds messages that were not recovered, so Conclave does not delete it. Save them, give up this run, and replace it with a mirror by hand.',
  lastDeleted:
    'The stream’s last message was deleted before the mirror had it. Resume after the next message has been stored.',
  writtenAgain:
    'A stream that was closed has been opened or written to, so it may hold messages that the other lacks. Conclave deletes neither.',
  switched: 'The new stream already takes writes, so this can no longer be cancelled. Resume it instead.',
  transferFailed: 'The snapshot could not be transferred. Check the servers on both sides, and their room.',
  unread: 'A replica could not be read for the comparison.',
  otherStream: 'Another stream has stored a recovered message, because it listens on the same subject.',
  tooManyStranded:
    'The old origin has stored more than 500,000 messages since the failover. Replay them from its Messages tab instead.',
  unrepeatable:
    'The old origin holds a message with a Nats- header that Conclave does not know, so a copy might not mean the same. Save its messages, and give up this run.',
  lacks: {
    failOver:
      '{{to}} lacks the message with sequence {{sequence}}, which a consumer may still need. Resume once the consumers are past it, or cancel this run.',
    comeBack:
      '{{to}} lacks the message with sequence {{sequence}}, so Conclave does not delete {{from}}. Save its messages, give up this run, and replace it with a mirror by hand.',
  },
  differs: {
    cancel:
      'A replica of the copy lacks the message with sequence {{sequence}}, or has it with other contents. Cancel this run, and start again.',
    return:
      'A replica of {{to}} lacks the message with sequence {{sequence}}, or has it with other contents. Return to the old settings, and start again.',
    giveUp:
      'A replica of {{to}} lacks the message with sequence {{sequence}}, or has it with other contents. One possible cause is that {{from}} holds more than the old limits allow. Conclave deletes neither stream. To finish by hand, give up this run.',
    startedAgain:
      '{{from}} has restarted and stored new messages from sequence {{sequence}}. {{to}} has other messages under those sequences, and will never get the new ones. Cancel this run, and save them before you fail over.',
  },
} as const;
