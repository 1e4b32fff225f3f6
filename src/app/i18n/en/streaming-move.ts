export default {
  steps: 'Steps of the move',
  step: { plan: 'Plan', copy: 'Copy', switch: 'Switch', report: 'Report' },
  loading: 'Loading the plan…',
  waiting: 'Waiting for a response…',
  stale: 'The state of the move is unknown. What is shown here may be out of date.',
  asOf: 'As of {{age}} ago',
  replan: 'Back to the plan',
  channels: 'Channels',
  allChannels: 'All channels',
  durables: 'Durables',
  filter: 'Filter by name',
  noChannels: 'This system has no channels',
  noMatch: 'Nothing matches the filter',
  moreNotices: 'Also affected: {{names}}. Their details appear once those above are resolved.',
  column: {
    channel: 'Channel',
    stream: 'Stream',
    state: 'State',
    messages: 'Messages',
    size: 'Size',
    streamLimits: 'Stream limits',
    durable: 'Durable',
    owner: 'Used by',
    consumer: 'Consumer',
    lastSent: 'Last sent',
    pending: 'Unacknowledged',
    pendingRanges: 'Unacknowledged sequences',
    ackLimits: 'Max ack pending · ack wait',
    lastSeq: 'Last sequence',
    through: 'Copied up to',
    provenThrough: 'Verified up to',
    left: 'Left',
    expired: 'Expired',
    gaps: 'Gaps',
    sequences: 'Sequences',
    digests: 'Digests',
    switchedAt: 'Switched at',
  },
  owner: { client: 'Client {{name}}', queue: 'Queue group {{name}}' },
  limit: { messages_one: '{{count}} message', messages_other: '{{count}} messages', none: 'None' },
  target: {
    title: 'Where to',
    lead: 'Each channel becomes a stream with the same sequences, and each durable a consumer at the same position. Choose the account that your applications will use.',
    replicas: 'Replicas',
    prefix: 'Prefix for stream names',
    prefixHint: 'Optional. With STAN_, the channel orders.eu becomes the stream STAN_orders_eu.',
  },
  plan: {
    refused: 'The move cannot be planned',
    tick: 'Clear a channel’s check box to leave it out of the move.',
    durables: 'Each becomes a pull consumer. Positions are read again at the switch.',
    caveats: 'What does not map',
    leaveOut_one: 'Leave out this channel',
    leaveOut_other: 'Leave out these {{count}} channels',
    state: {
      new: 'Ready',
      begun: 'Copied up to {{through}}',
      switched: 'Switched',
      skipped: 'Left out',
      blocked: 'Blocked',
    },
  },
  obstacle: {
    streamExists:
      'A stream with the planned name already exists, and was not created for this channel. Choose a prefix, delete that stream, or leave the channel out.',
    subjectTaken:
      'Stream {{stream}} already listens on the channel’s name, and two streams cannot share a subject. Change that stream’s subjects, choose another account, or leave the channel out.',
    servedTwice:
      'Overlapping partitions each store this channel, with sequences of their own. Remove the overlap that the Partitions tab shows, or leave the channel out.',
    badSubject:
      'The channel’s name cannot be the subject of a stream. Leave the channel out, and give its applications another subject.',
    channelReplaced:
      'The stream has messages that are not from the channel as it is now: the channel was created again, its store was replaced, or something else published to the stream. Back up the stream if you need them. Then pause the copy, delete the stream and continue, or leave the channel out.',
  },
  caveat: {
    applications:
      'Applications need a JetStream client. A NATS Streaming client can neither publish to a stream nor read from it.',
    timestamps:
      'JetStream stamps each message with the time at which it was copied. The original time is in the header Stan-Timestamp, in nanoseconds.',
    clientIds:
      'JetStream has no client IDs. Two instances that use the same consumer share its messages, where NATS Streaming would reject the second.',
    byteLimits_one:
      '{{count}} channel has a byte limit. From the switch on, JetStream reserves those {{bytes}} for each replica, used or not. If it has no room, the stream gets no byte limit.',
    byteLimits_other:
      '{{count}} channels have byte limits. From the switch on, JetStream reserves their {{bytes}} for each replica, used or not. A stream for which it has no room gets no byte limit.',
    maxAge_one:
      '{{count}} channel has a maximum age. It starts again for each copied message, so these are kept for longer.',
    maxAge_other:
      '{{count}} channels have a maximum age. It starts again for each copied message, so these are kept for longer.',
    maxInactivity_one: '{{count}} channel is deleted when it is inactive. Its stream stays until you delete it.',
    maxInactivity_other:
      '{{count}} channels are deleted when they are inactive. Their streams stay until you delete them.',
    notDurable_one:
      '{{count}} subscription is not durable, so it has no position to move. Its application creates a consumer of its own.',
    notDurable_other:
      '{{count}} subscriptions are not durable, so they have no position to move. Their applications create consumers of their own.',
    redeliveries_one:
      '{{count}} durable has unacknowledged messages. Its consumer delivers them first, but their redelivery counts are not kept.',
    redeliveries_other:
      '{{count}} durables have unacknowledged messages. Their consumers deliver them first, but the redelivery counts are not kept.',
    queueLimit_one:
      '{{count}} durable queue group limits the messages in flight for each subscriber. Its consumer has one limit for all of them, which you may need to raise.',
    queueLimit_other:
      '{{count}} durable queue groups limit the messages in flight for each subscriber. A consumer has one limit for all of them, which you may need to raise.',
    newChannels:
      'Publishing to a new name no longer creates a channel. Create a stream before an application uses a new subject.',
  },
  refused: {
    twoActive:
      'Two servers of one group are active, and their messages may differ. The Group tab shows which. The move can continue once only one is active.',
    notServed:
      'No NATS Streaming server is serving this system. The Group tab shows why. The move can continue once one is active.',
    noChannelList:
      'The channels cannot be listed in full. Make sure that Conclave reaches the monitoring port of every active server.',
    targetTooOld:
      'Server {{server}} runs {{version}}, and a stream can keep a channel’s sequences only from 2.10. Upgrade every JetStream server first.',
    target: 'Check that the account has JetStream and a connection whose user may list its streams.',
    badPrefix: 'Use at most 32 characters: A to Z, a to z, digits, hyphens and underscores.',
    obstacles: 'Some channels are blocked. Remove what blocks them, or leave them out in the plan.',
    nothingToMove: 'There is no channel left to move. Select at least one that has not been switched.',
    alreadyRunning: 'A move to this cluster is already running. Pause it, or wait until it has been switched.',
    notCopying: 'The copy is not running. Continue it, then try again.',
  },
  start: {
    title: 'Start',
    madeAt: 'Planned {{age}} ago',
    creates_one: '{{count}} stream is created in account {{account}}.',
    creates_other: '{{count}} streams are created in account {{account}}.',
    begun_one: '{{count}} stream in account {{account}} continues where it stopped.',
    begun_other: '{{count}} streams in account {{account}} continue where they stopped.',
    amount_one: 'The selected channels hold {{count}} message ({{bytes}}).',
    amount_other: 'The selected channels hold {{count}} messages ({{bytes}}).',
    harmless: 'Your applications keep running on NATS Streaming until you switch.',
    copy_one: 'Copy {{count}} channel',
    copy_other: 'Copy {{count}} channels',
    continue_one: 'Continue copying {{count}} channel',
    continue_other: 'Continue copying {{count}} channels',
    busy: '{{system}} is being moved to this cluster, which takes one move at a time. Pause that move or finish it first.',
    refused: 'The copy has not started',
    report: 'Show the report',
  },
  phase: {
    copying: 'Copying and verifying',
    following: 'Caught up, and copying new messages',
    switching: 'Switching',
    paused: 'Paused',
    switched: 'Switched',
    failed: 'Stopped by errors',
  },
  progress: {
    queued: 'Queued',
    copying: 'Copying',
    proving: 'Verifying',
    caughtUp: 'Caught up',
    movingDurables: 'Moving durables',
    switched: 'Switched',
    retrying: 'Retrying',
    failed: 'Failed',
  },
  copy: {
    home: 'The copy runs in this browser tab, so keep it open. If it is closed, you can continue later from where it stopped.',
    home_service: 'The copy runs in the Conclave service, so you can close this page.',
    heldUp_one: '{{count}} channel is not being copied',
    heldUp_other: '{{count}} channels are not being copied',
    counted: '{{copied}} of {{total}} messages copied',
    uncounted: 'How many messages are left is unknown',
    since: 'Copied since {{time}}',
    rate: 'Rate',
    timeLeft: 'Time left',
    pause: 'Pause',
    continue: 'Continue',
    refused: 'Nothing has changed',
    expired_one: '{{count}} message expired before it could be copied',
    expired_other: '{{count}} messages expired before they could be copied',
    expiredBody:
      'The limits of {{channels}} removed them first, so they are in neither the channel nor the stream. If this number keeps rising, messages expire faster than they are copied: slow down the publishers, or raise the channel’s limits.',
  },
  trouble: {
    sourceSilent:
      'NATS Streaming is not responding, as during a failover. The copy continues automatically once it does. If this lasts, see the Group tab.',
    detail: 'Its last error: {{text}}',
    monitorSilent:
      'The monitoring port of the active server is not responding. The copy continues automatically once it does. If this lasts, see the Group tab.',
    twoActive:
      'Two active servers claim this channel, and their messages may differ, so nothing is read from either. The copy continues automatically once only one does. See the Group and Partitions tabs.',
    targetSilent:
      'The stream or the connection to its account is not responding, as during a leader election. The copy continues automatically once it does. If this lasts, check the stream’s health.',
    targetRefused:
      'JetStream rejected a request, so this channel has stopped. Check the account’s limits and its user’s permissions, then pause and continue the copy.',
    actionFailed:
      '{{asset}} could not be created or updated, so this channel has stopped. Remove the cause, then pause and continue the copy.',
    channelGone:
      'The channel no longer exists in NATS Streaming. Its stream is kept, but the switch leaves it out. Delete the stream if you do not need it.',
    differs:
      'The stream’s messages differ from the channel’s, so do not use it. Pause the copy, delete the stream, and continue to copy the channel again.',
  },
  check: {
    unknown: 'Unknown until the full list of channels has been watched for a few seconds.',
    caughtUp: {
      title: 'Let the copy catch up',
      met: 'Every channel has caught up. The switch verifies the last messages.',
      open_one: '{{count}} channel has not caught up: {{names}}.',
      open_other: '{{count}} channels have not caught up: {{names}}.',
    },
    publishers: {
      title: 'Stop the publishers',
      met: 'No channel has received a message in the last {{duration}}.',
      open_one: '{{count}} channel is still receiving messages: {{names}}.',
      open_other: '{{count}} channels are still receiving messages: {{names}}.',
    },
    durables: {
      title: 'Stop the durable subscribers',
      how: 'They must close their subscription or connection. Unsubscribing deletes the durable and its position.',
      met: 'Every durable is offline.',
      open_one: '{{count}} durable is still online: {{names}}.',
      open_other: '{{count}} durables are still online: {{names}}.',
    },
  },
  switch: {
    open: 'Switch to JetStream…',
    title: 'Switch to JetStream?',
    does: 'Conclave copies and verifies the last messages, and creates a consumer for each durable. Each stream then gets its channel’s limits, and the channel’s name as its subject.',
    touches:
      'To find a durable’s unacknowledged messages, Conclave briefly subscribes under its client ID and acknowledges nothing. This raises their redelivery counts, and its max in flight shows as 1 until its application subscribes again.',
    back: 'Nothing is deleted in NATS Streaming. You can go back to it until your applications publish to JetStream.',
    unmet: 'The switch may be called off. The copy then continues.',
    confirm_one: 'Switch {{count}} channel',
    confirm_other: 'Switch {{count}} channels',
    cancel: 'Cancel',
    running:
      'Verifying the last messages and moving the durables. Keep your applications stopped until the report appears.',
    partly_one:
      '{{count}} channel is already switched, and is no longer copied. Keep your applications stopped, and switch the rest.',
    partly_other:
      '{{count}} channels are already switched, and are no longer copied. Keep your applications stopped, and switch the rest.',
    calledOff: 'The last switch was called off. The copy continues.',
    refused: 'The switch has not started',
  },
  hindrance: {
    rejected: 'A stream or consumer could not be changed. Remove the cause, then switch again.',
    changed:
      'The channel or its stream changed during the switch. Wait until the copy has checked both again, then switch again.',
    stillPublishing: 'Messages arrived during the switch. Stop the publishers, then switch again.',
    durableOnline:
      'The durable’s client was online, so its position could still change. Stop the client without unsubscribing, then switch again. A client that has crashed counts as online until NATS Streaming times it out.',
  },
  report: {
    done_one: '{{count}} channel has moved to account {{account}}',
    done_other: '{{count}} channels have moved to account {{account}}',
    proven: 'At the switch, each stream had the same messages as its channel, with the same sequences.',
    unproven: 'The digests of {{channels}} differ',
    late_one: '{{count}} message was published to NATS Streaming after the switch',
    late_other: '{{count}} messages were published to NATS Streaming after the switch',
    lateBody:
      'A publisher still uses {{channels}}, and what it sends does not reach JetStream. Stop it. Then read what follows the last sequence in this report from the channel, or all of a channel that has started over, and publish it to JetStream.',
    added_one: '{{count}} channel has not been moved',
    added_other: '{{count}} channels have not been moved',
    addedBody: 'Still only in NATS Streaming: {{channels}}. Go back to the plan to move them or leave them out.',
    unlimited_one: '{{count}} stream has no byte limit',
    unlimited_other: '{{count}} streams have no byte limit',
    unlimitedBody:
      'JetStream reserves the storage for a byte limit, and had no room for that of {{channels}}. Edit each stream and set a limit that fits.',
    skipped: 'Left out',
    gone: 'Gone from NATS Streaming, and not switched: {{channels}}. What was copied is kept, in streams that applications cannot publish to.',
    skippedBody: 'Left out, and still only in NATS Streaming: {{channels}}.',
    digests:
      'Each channel and its stream were read back separately. A digest is the SHA-256 of every message’s sequence, original time, length and body. It covers the sequences listed, even if limits have since removed the first of them.',
    match: 'Match',
    differ: 'Differ',
    saveMarkdown: 'Download the report',
    saveJson: 'Download as JSON',
  },
  file: {
    title: 'Move from NATS Streaming to JetStream',
    system: 'System',
    clusterId: 'Cluster ID',
    account: 'Account',
    exportedAt: 'Saved at',
    channelDigest: 'Channel’s SHA-256',
    streamDigest: 'Stream’s SHA-256',
    late: 'Published after the switch',
    unlimited: 'The stream has no byte limit, because JetStream had no room to reserve for it.',
    unknown: 'Unknown',
  },
  next: {
    title: 'What to do next',
    subscribers: 'Start the subscribers with a JetStream client, each on its consumer as listed below.',
    publishers:
      'Start the publishers with a JetStream client. The subjects are the names of the channels. From now on, going back would leave messages behind.',
    keep: 'Download the report. This page can show it only while NATS Streaming is running.',
    off: 'Once no client uses NATS Streaming and nothing was published after the switch, back up its store and switch it off.',
  },
};
