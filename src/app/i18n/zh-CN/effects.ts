export default {
  metaStepDown:
    '元组领导者 {{leader}} 让位，对等节点将选举 {{candidates}} 接任。选出之前（通常远少于 1 秒）无法创建或更改任何资源。现有的流和消费者照常工作。',
  streamStepDown:
    '领导者 {{leader}} 让位，对等节点将选举 {{candidates}} 接任。选出之前（通常 0.1 秒）发布者收不到确认。',
  consumerStepDown:
    '领导者 {{leader}} 让位，对等节点将选举 {{candidates}} 接任。选出之前（最多约 1 秒）不会投递消息。部分消息可能被投递两次。',
  streamPeerRemove:
    '从流中移除 {{server}} 上的副本。元组领导者将用 {{left}} 上的数据，在 {{candidates}} 上创建新副本。',
  streamMove: '在 {{candidates}} 上创建新副本，待其同步后移除 {{server}} 上的副本。期间流保持可用。',
  moveLeader: '此副本是领导者。另一台服务器将接任，发布者会短暂等待。',
  amount: '待复制的消息数：{{messages}}（{{bytes}}）。',
  choice: '目标服务器由元组领导者选择，最可能是列出的第一台。',
  streamCancelMove: '取消进行中的副本变更，流将回到原来的对等节点上。',
  status: '当前状态：{{status}}',
  streamDelete:
    '永久删除此流及其全部消息和消费者。消息数：{{messages}}（{{bytes}}）。消费者数：{{consumers}}。只有备份才能恢复它们（nats backup stream）。',
  unseen: '有响应的服务器上都没有此流的副本。流仍会被删除，无响应的服务器恢复后也会删除该流的数据。',
  serverEvacuate_other:
    '在其他服务器上同时重建 {{count}} 个流的副本，然后移除 {{server}} 上的原副本。目标服务器由元组领导者选择。',
  serverRemove: '从元组中移除 {{server}}。法定人数将为 {{need}}/{{of}}（当前为 {{need0}}/{{of0}}）。',
  serverRemoveWarning:
    '仅在该服务器永久下线时执行。暂时停机的服务器上线后会自动追平；服务器被移除后若再次上线，其 JetStream 数据会被清空。',
  rebuilt_zero: '已知的流在此服务器上都没有副本。',
  rebuilt_other: '{{count}} 个多副本流将在其他服务器上获得新副本（如有可放置的服务器）。',
  consumersReset:
    '唯一副本位于此服务器的消费者将丢失状态，已确认的消息会被重新投递。Conclave 无法确定哪些消费者受影响。',
  underReplicated_other: '其中 {{count}} 个流将持续副本不足：没有其他符合条件的服务器。',
  lost_other:
    '{{count}} 个流可能在此服务器上有副本，且在有响应的服务器上没有完整副本。仅存在于故障服务器上的数据将丢失：这些流将以剩余数据或空数据重新开始。若副本分布在多台故障服务器上，可能要到移除最后一台时才会发生。受影响的流：',
  unplaced: '未报告放置位置',
  unknownAccounts:
    '以下账户的流未知，其中一些流的唯一副本可能在此服务器上：{{accounts}}。请授予系统账户对这些账户的访问权限，或在下方输入账户名称以接受丢失。',
  notLoaded:
    '未被任何服务器加载的账户在此不可见，其中一些流的唯一副本可能在此服务器上。在 Operator 模式下，没有客户端的账户可能属于这种情况：为每个账户连接一个客户端即可看到它的流。若可接受其余账户的流丢失，请在下方的账户名称中加上 {{all}}。',
  scaleUp_other: '增加 {{count}} 个副本。符合条件的服务器：{{candidates}}。期间流保持可用。',
  scaleDown_other: '从 {{present}} 上的副本中移除 {{count}} 个。保留哪些由服务器决定，优先保留领导者的副本。',
  singleReplica: '只有一个副本时，服务器停机则流不可用，磁盘丢失则数据丢失。请先备份此流（nats backup stream）。',
  quorum_zero: '写入将需要 {{need}}/{{of}} 个副本（当前为 {{need0}}/{{of0}}）。流将无法容忍任何服务器故障。',
  quorum_other: '写入将需要 {{need}}/{{of}} 个副本（当前为 {{need0}}/{{of0}}）。流将可容忍 {{count}} 台服务器故障。',
  noGain: 'R{{of}} 的容错能力并不高于 R{{less}}，而每次写入还需多一个副本确认。',
  onlyReplicas: '其他所有设置均按读取时的原样提交。',
  client: '{{client}} 以账户 {{account}} 的用户 {{user}} 连接到 {{server}}。',
  leafNode: '{{client}} 是叶子节点，通过账户 {{account}} 连接到 {{server}}。',
  leafNodeClose: '立即关闭连接。在叶子节点重连之前（默认几秒内），该账户在叶子节点一侧和本侧的客户端无法互通。',
  metaRescue:
    '在五分钟内将法定人数从 {{need0}}/{{of0}} 降为 {{need}}，使 {{survivors}} 无需其他对等节点即可选出领导者。',
  emptyVotes:
    '有响应的对等节点（{{survivors}}）足以进行选举，但没有领导者：以空磁盘重启的服务器，其投票不被计入。救援会使这类投票在五分钟内有效，法定人数为 {{need}}。',
  emptyVotesThen:
    '仅存储在已丢失磁盘上的元组变更将丢失。救援之后，请在此逐台移除故障服务器。只有这样，多数副本位于故障服务器上的流才能选出领导者。服务器被移除后若再次上线，其 JetStream 数据会被清空。',
  splitBrain: '如果 {{missing}} 实际仍在运行而只是无法访问，将出现两个各自决策的元组（脑裂），可能丢失数据。',
  splitBrainUnidentified_other:
    '如果 {{count}} 个身份不明的对等节点中有任何一个实际仍在运行而只是无法访问，将出现两个各自决策的元组（脑裂），可能丢失数据。',
  splitBrainMixed_other:
    '如果 {{missing}} 或 {{count}} 个身份不明的对等节点中有任何一个实际仍在运行而只是无法访问，将出现两个各自决策的元组（脑裂），可能丢失数据。',
  rescueThen:
    '必须在这五分钟内在此逐台移除故障服务器。只有这样，多数副本位于故障服务器上的流才能选出领导者。服务器被移除后若再次上线，其 JetStream 数据会被清空。',
  leaderless: '元组已有 {{duration}}没有领导者。',
  clientNudge:
    '向客户端发送跛脚鸭模式通知，如同其服务器即将关闭。有的客户端会重连到其他服务器，有的则保持连接。服务器不会关闭连接。',
  clientClose: '立即关闭连接。客户端通常会自动重连到此服务器或其他服务器。',
  serverReload:
    '{{server}} 将重新加载配置文件。更改立即生效，设置有变化的用户会被断开连接。如果加载失败，服务器将沿用当前配置。',
  reloadCheck: '请先在主机上校验文件：运行 nats-server -t -c 并加上文件路径。其他服务器不会重新加载。',
  peerRemoveWarning: '仅在该服务器永久下线时执行。暂时停机的服务器上线后会自动追平。',
  streamCreate_other: '创建一个有 {{count}} 个副本的流。',
  streamPlaced: '符合条件的服务器：{{candidates}}。放置位置由元组领导者决定。',
  problems: '服务器会拒绝以下设置：{{fields}}。',
  notJson: '配置不是有效的 JSON。',
  change: '{{field}}：{{before}} → {{after}}',
  changeFromDefault: '{{field}}：默认值 → {{after}}',
  changeToDefault: '{{field}}：{{before}} → 默认值',
  moreChanges_other: '另有 {{count}} 项设置将更改。',
  final: '无法撤销：{{fields}}。',
  sealed: '封存是永久性的：此后无法向流中添加消息，也无法从中删除消息。',
  deletesCounted_other: '更严格的限制将立即删除 {{count}} 条消息。',
  deletesSome: '更严格的限制将立即删除消息，数量未知。',
  moves: '此更改会增加或移除副本。期间流保持可用。',
  purge_other: '删除 {{count}} 条消息（流中共 {{of}} 条）。',
  purgeAtMost_other: '最多删除 {{count}} 条消息（流中共 {{of}} 条）。',
  purgeUncounted: '删除的消息数量未知（流中共 {{of}} 条）。',
  ackAll: {
    title: '其他消息可能不再被重新投递',
    body_other:
      '消费者 {{consumers}} 的确认策略为“all”，且有待确认的消息。若删除其中一条，服务器会将更早的消息全部视为已确认。请等待确认完成，或升级到 2.14.11 或 2.15.4。',
  },
  purgeThen: '序列号不会重置。镜像以及以此流为源的流会保留已有的消息。',
  purgeConsumers_other: '被清除的消息若尚未投递，{{count}} 个消费者将永远无法收到。',
  message: '删除主题 {{subject}} 上存储于 {{time}} 的消息（{{bytes}}）。',
  messageErase: '释放空间之前，会先覆写磁盘上的消息数据。',
  messageKeep: '消息数据会留在磁盘上，直到该空间被重新使用。',
  consumerCreate: '在此流上创建一个消费者。',
  consumerUpdate: '投递和确认状态保持不变。',
  consumerDelete: '删除消费者及其投递和确认状态。消息仍保留在流中。',
  consumerDeleteInterest:
    '删除消费者及其投递和确认状态。此流的保留策略为“兴趣”，因此没有其他消费者关注的消息也会被删除。',
  consumerDeleteCounts: '待确认：{{ackPending}}。未处理：{{pending}}。等待中的拉取：{{waiting}}。',
  consumerBound: '当前有客户端绑定到此消费者。',
  consumerRecreated: '如果客户端会自动创建缺失的消费者，它将重新创建此消费者并从头开始消费。',
  consumerUnread: '消费者无响应，其积压情况未知。',
  consumerPause: '在 {{until}} 之前不投递消息。客户端仍可确认已收到的消息。',
  consumerPauseLeft: '按服务器时钟，距该时间还有 {{left}}。',
  consumerPausedUntil: '消费者当前已暂停至 {{until}}。',
  consumerResume: '立即恢复投递。未处理的消息数：{{pending}}。',
  consumerReset: '从序列号 {{to}} 或其后第一条匹配此消费者的消息起重新投递。自该位置起，已确认的消息也会再次投递。',
  consumerResetBefore: '最近投递的序列号：{{delivered}}。确认下限：{{floor}}。待确认：{{ackPending}}。',
  consumerUnpin: '组 {{group}} 已固定到 {{client}}。取消固定后，下一个发起拉取的客户端将被固定。',
  consumerUnpinSince: '组 {{group}} 自 {{since}} 起固定到 {{client}}。取消固定后，下一个发起拉取的客户端将被固定。',
  moreNames: {
    and: '{{names}} 及另外 {{more}} 个',
    or: '{{names}} 或另外 {{more}} 个',
  },
  rescue: {
    refused: '{{server}} 拒绝了请求：{{description}}。',
    remove:
      '请立即逐台移除故障服务器。请求发出五分钟后，法定人数将恢复为全部对等节点的多数。届时如果响应的对等节点不足，元组将失去领导者。',
    checks: '继续之前请确认',
    check: {
      off: '缺失的服务器已关闭：其进程已退出，而不只是网络中断。',
      stayOff: '它们不会自动重启：进程管理器、编排系统或主机重启都不会将其启动。',
      noneElsewhere: '它们没有在网络分区的另一侧运行，且其磁盘已备份或已决定放弃。',
    },
  },
  pick: {
    pauseFor: '暂停时长',
    pauseTimes: {
      quarter: '15 分钟',
      hour: '1 小时',
      shift: '8 小时',
      day: '24 小时',
      week: '7 天',
      other: '自定义…',
    },
    pauseUntil: '暂停至',
    pauseUntilHint: '以此浏览器的本地时间为准。',
    resetTo: '重新投递的起点',
    resetFloor: '确认下限',
    resetSequence: '指定序列号',
    sequence: '序列号',
    purgeSubject: '主题',
    purgeSubjectHint: '可使用通配符。留空表示所有主题。',
    purgeWhat: '要清除的消息',
    purgeAll: '全部',
    purgeUpTo: '某序列号之前的全部',
    purgeKeep: '除最新消息外的全部',
    purgeSequence: '保留的第一个序列号',
    purgeKept: '保留的消息数',
    deletion: '方式',
    deletePlain: '删除',
    deleteErase: '删除并覆写磁盘数据',
  },
} as const;
