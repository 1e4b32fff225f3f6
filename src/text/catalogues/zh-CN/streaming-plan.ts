export default {
  obstacle: {
    streamExists: '已存在与计划同名的流，且它不是为此通道创建的。请设置前缀、删除该流，或排除此通道。',
    subjectTaken:
      '流 {{stream}} 已在监听此通道的名称，而两个流不能共用一个主题。请修改该流的主题、选择其他账户，或排除此通道。',
    servedTwice: '相互重叠的分区各自存储了此通道，序列号互不相干。请消除“分区”标签页中显示的重叠，或排除此通道。',
    badSubject: '此通道的名称不能用作流的主题。请排除此通道，并让其应用改用其他主题。',
    channelReplaced:
      '流中有些消息并非来自当前的通道：通道曾被重新创建、其存储已被替换，或有其他程序向该流发布过消息。如果需要这些消息，请先备份该流。然后暂停复制、删除该流并继续，或排除此通道。',
    streamEdited:
      '流的设置 {{field}} 已被更改，可能导致丢失或拒收消息。请在切换之前将其改回，或删除该流以重新复制此通道。',
    notPermitted:
      '该账户的用户无权向 {{subject}} 发布。请允许 $JS.API.>、$JS.ACK.>、conclave.copy.> 和 conclave.gap.>，然后重新登录该账户。',
    notPermitted_service:
      '该账户的用户无权向 {{subject}} 发布。请允许 $JS.API.>、$JS.ACK.>、conclave.copy.> 和 conclave.gap.>，然后重启 Conclave 服务。',
    noTier: '该账户没有对应此副本数的层级。请选择其他副本数，或为账户添加该层级。',
    tooFewServers: '能够容纳副本的服务器不足。请减少副本数，或检查服务器的标签和 max_ha_assets。',
    needsMaxBytes:
      '该账户要求每个流都设有字节限额，而此通道没有。请为通道设置 max_bytes，或为账户设置单个流的大小限额。',
    accountStorage: '该账户的文件存储已被使用或预留过多，无法容纳此流。请调高账户限额、减少副本数，或排除部分通道。',
    serverStorage:
      '服务器剩余的文件存储不足以容纳此通道的消息，或不足以预留账户所要求的字节限额。请调高 max_file_store、减少副本数，或排除部分通道。',
    streamLimit: '该账户的 max_streams 为 {{limit}}，无法再创建此流。请调高该限额，或排除部分通道。',
    byteLimit: '此通道的数据超过了账户允许单个流使用的 {{limit}}。请调高该限额，或排除此通道。',
    assetLimit: '该流及其消费者会超出服务器的 max_ha_assets（{{limit}}）。请调高该限额、改用单副本，或排除部分通道。',
    subscriptionLimit:
      '此通道已达到 max_subs（{{limit}}），而 Conclave 需要一个订阅才能读取。请调高该限额，或结束不再需要的订阅。',
    consumerLimit:
      '该流的消费者限额至少需要 {{needed}}，而目前为 {{limit}}。请调高账户或流的 max_consumers，或排除此通道。',
    pendingLimit:
      '{{consumer}} 对应的持久订阅未确认的消息过多，而 JetStream 允许的 max_ack_pending 为 {{limit}}。切换之前，请让其应用确认这些消息，或调高账户或服务器的限额。',
    consumerExists: '该流已有消费者 {{consumer}}，而某个持久订阅需要使用此名称。请在切换之前删除该消费者。',
    clientConnected:
      '客户端 {{client}} 仍处于连接状态，而 Conclave 需要使用其 ID 来找出持久订阅未确认的消息。即使它还在使用其他通道，切换时也必须关闭连接。',
  },
  caveat: {
    sharedClients:
      '以下客户端既有要迁移的持久订阅，又在读取被排除的通道：{{names}}。除非该持久订阅已确认全部消息，否则切换时它们必须关闭连接。',
    ackPendingCapped_other:
      '{{count}} 个消费者将采用 JetStream 在此允许的最大待确认数，可能低于其持久订阅的最大在途消息数。',
    bytesDropped_other: '{{count}} 个流将不设字节限额，因为账户没有足够的空间来预留其通道的限额。',
    bytesCapped_other: '{{count}} 个流将采用账户允许的最高字节限额，因此可能比其通道更早移除旧消息。',
    applications: '应用需要改用 JetStream 客户端。NATS Streaming 客户端既不能向流发布，也不能从流读取。',
    timestamps: 'JetStream 以复制的时间作为每条消息的时间戳。原始时间保存在消息头 Stan-Timestamp 中，单位为纳秒。',
    clientIds: 'JetStream 没有客户端 ID。使用同一消费者的两个实例会分摊其消息，而 NATS Streaming 会拒绝第二个实例。',
    byteLimits_other:
      '{{count}} 个通道设有字节限额。切换之后，无论是否用到，JetStream 都会为每个副本预留这 {{bytes}}。空间不足的流将不设字节限额。',
    maxAge_other: '{{count}} 个通道设有最长保留时间。每条复制的消息会重新计时，因此会保留得更久。',
    maxInactivity_other: '{{count}} 个通道会在不活动时被删除。对应的流则会一直保留，直到手动删除。',
    notDurable_other: '{{count}} 个订阅不是持久订阅，没有可迁移的位置。其应用需自行创建消费者。',
    redeliveries_other: '{{count}} 个持久订阅有未确认的消息。对应的消费者会先投递这些消息，但不保留重新投递次数。',
    queueLimit_other:
      '{{count}} 个持久队列组按订阅者分别限制在途消息数。消费者对所有订阅者只有一个总限额，可能需要调高。',
    newChannels: '向新名称发布不再会自动创建通道。应用使用新主题之前，请先创建流。',
  },
};
