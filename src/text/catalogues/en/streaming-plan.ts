export default {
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
    streamEdited:
      'The stream’s setting {{field}} was changed, so it could lose or refuse messages. Change it back until the switch, or delete the stream to copy the channel again.',
    notPermitted:
      'The account’s user may not publish to {{subject}}. Allow $JS.API.>, $JS.ACK.>, conclave.copy.> and conclave.gap.>, then sign in to the account again.',
    notPermitted_service:
      'The account’s user may not publish to {{subject}}. Allow $JS.API.>, $JS.ACK.>, conclave.copy.> and conclave.gap.>, then restart the Conclave service.',
    noTier:
      'The account has no tier for this number of replicas. Choose another number, or add the tier to the account.',
    tooFewServers:
      'Too few servers can take a replica. Choose fewer replicas, or check the servers’ tags and max_ha_assets.',
    needsMaxBytes:
      'The account requires a byte limit for every stream, and the channel has none. Set max_bytes for the channel, or give the account a limit for the size of a stream.',
    accountStorage:
      'Too much of the account’s file storage is used or reserved for this stream to fit. Raise the account’s limit, choose fewer replicas, or leave channels out.',
    serverStorage:
      'The servers have too little file storage left for the channel’s messages, or for its byte limit if the account requires one. Raise their max_file_store, choose fewer replicas, or leave channels out.',
    streamLimit:
      'The account’s max_streams of {{limit}} leaves no room for this stream. Raise it, or leave channels out.',
    byteLimit:
      'The channel holds more than the {{limit}} that the account allows one stream. Raise that limit, or leave the channel out.',
    assetLimit:
      'The stream and its consumers would exceed the servers’ max_ha_assets of {{limit}}. Raise it, use one replica, or leave channels out.',
    subscriptionLimit:
      'The channel has reached its max_subs of {{limit}}, and Conclave needs a subscription to read it. Raise the limit, or end a subscription that is not needed.',
    consumerLimit:
      'The stream needs a consumer limit of at least {{needed}}, and has one of {{limit}}. Raise max_consumers of the account or the stream, or leave the channel out.',
    pendingLimit:
      'The durable of {{consumer}} has too many unacknowledged messages for the max_ack_pending of {{limit}} that JetStream allows. Before the switch, let its application acknowledge them, or raise the limit of the account or the servers.',
    consumerExists:
      'The stream already has a consumer {{consumer}}, whose name a durable needs. Delete that consumer before the switch.',
    clientConnected:
      'Client {{client}} is connected, and Conclave needs its ID to find a durable’s unacknowledged messages. It must close its connection for the switch, even if it uses other channels.',
  },
  caveat: {
    sharedClients:
      'These clients have a durable that moves, and also read a channel that is left out: {{names}}. They must close their connection for the switch, unless that durable has acknowledged everything.',
    ackPendingCapped_one:
      '{{count}} consumer gets the highest max ack pending that JetStream allows here, which may be below its durable’s max in flight.',
    ackPendingCapped_other:
      '{{count}} consumers get the highest max ack pending that JetStream allows here, which may be below their durables’ max in flight.',
    bytesDropped_one:
      '{{count}} stream gets no byte limit, because the account has no room to reserve that of its channel.',
    bytesDropped_other:
      '{{count}} streams get no byte limit, because the account has no room to reserve those of their channels.',
    bytesCapped_one:
      '{{count}} stream gets the highest byte limit that the account allows, so it may remove old messages sooner than its channel.',
    bytesCapped_other:
      '{{count}} streams get the highest byte limit that the account allows, so they may remove old messages sooner than their channels.',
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
};
