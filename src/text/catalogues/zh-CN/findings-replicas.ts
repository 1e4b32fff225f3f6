export default {
  streamUnreachable: {
    title_other: '{{subject}} 不可用',
    evidence: '没有副本位于有响应的服务器上。缺失：{{servers}}。',
    risk: '无法读写。如果缺失服务器的磁盘完好，文件存储中的消息会随其恢复。',
    steps:
      '使用原有的名称和磁盘启动缺失的服务器。只有这样才不会丢失数据。\n如果只是机器丢失，请在其磁盘或复制出的存储目录上启动一台同名服务器。\n若磁盘已永久丢失，则采取最后手段：移除该服务器。仅存于其上的流都会被重新创建为空流。\n如果有备份，请删除空流并从备份恢复。比备份更新的消息将会丢失。',
    avoid: '不要移除磁盘可能仍可读取的服务器：它之后若恢复运行，会删除自己的数据。',
  },
  streamOffline: {
    title_other: '{{subject}} 在其服务器上处于离线状态',
    evidence: '服务器报告：{{reason}}',
    risk: '无法读写。数据仍然存在。',
    withoutCluster: '{{server}} 现在不在集群中运行，无法运行多副本的流。它们的文件仍在该服务器上。',
    unrecovered: '{{server}} 上有其文件，但启动时未能恢复。',
    steps:
      '请使用创建该流时的版本或更高版本运行服务器。\n在 {{server}} 的日志中查找原因，并撤销该更改。原因可能是移除了 cluster 配置块、更换了加密密钥或使用了旧版本。\n将 cluster 配置块放回 {{server}} 的配置中，并启动所有服务器。\n若要只保留一台服务器，请先在集群运行时将这些流缩减为该服务器上的 R1。',
    avoid: '不要编辑、清除或删除该流，也不要重新创建它。',
  },
  streamNoQuorum: {
    title_other: '{{subject}} 已失去法定人数',
    evidence: '{{first}} 的 {{of}} 个副本中有 {{have}} 个可用，需要 {{need}} 个。缺失：{{servers}}。',
    risk: '无法写入，消费者也收不到消息。其余副本的数据仍在。',
    steps:
      '使用原有的名称和磁盘启动缺失的服务器。只有这样才不会丢失数据。\n如果它们已永久丢失，请确保它们无法再启动，并复制剩余副本的存储目录。\n最后手段：逐台移除丢失的服务器。随后备用服务器会复制剩余的副本。它尚未收到的消息以及计划中列出的流将会丢失。如果元数据组也失去了法定人数，请先修复元数据组。',
    avoid: '不要移除有响应的副本，也不要删除该流或对其扩缩容。',
  },
  streamLeaderless: {
    title_other: '{{subject}} 没有领导者',
    evidence: '{{first}} 的 {{of}} 个副本中有 {{have}} 个有响应，足以进行选举，但 15 秒内无人当选。',
    risk: '无法写入，消费者也收不到消息。',
    steps:
      '确认该流的服务器之间有路由。缺失的路由恢复后，它们就会选出领导者。\n检查它们的存储。达到 max_file_store 的服务器在重新有空间之前不会参选。\n如果该流正在迁移，请在其页面上“取消变更”。\n否则请重启其中一台服务器。',
    avoid: '不要删除该流或移除对等节点。',
  },
  streamReduced: {
    title_other: '{{subject}} 副本不足',
    evidence: '缺失：{{servers}}。读写仍然正常。已无容错能力的流：{{fragile}} 个。',
    risk: '没有容错能力的流在其另一台服务器故障时会停止工作。',
    steps: '恢复缺失的服务器。\n如果某台已永久丢失，请在各个流的页面上“移除对等节点”，让备用服务器接管其副本。',
    avoid: '不要停止或重启其他服务器。',
  },
  streamsDropped: {
    title_other: '{{subject}} 在重启时丢失',
    evidence: '丢失的消息：至少 {{messages}} 条。此前保存：{{streams}}。已重启：{{servers}}。Conclave 未看到删除请求。',
    risk: '重新创建的流不包含原有的消息。其他服务器重启时也可能丢失数据。',
    steps:
      '停止后续的重启，并复制每台尚未重启的服务器的存储目录。\n确认存储目录位于正确的磁盘或卷上，并在日志中搜索“orphaned stream”。\n如果旧数据还在，请停止服务器，放回数据后再启动。否则请从备份恢复这些流。\n如果没有备份，请重新创建这些流及其消费者，然后关闭此故障。',
    avoid: '不要重启或移除其他服务器，也暂时不要重新保存预期资源。',
  },
  streamRewound: {
    title_other: '{{subject}} 在重启时丢失了消息',
    evidence:
      '丢失的消息：至少 {{messages}} 条。此前保存：{{streams}}。已重启：{{servers}}。Conclave 未看到可以解释此情况的限制或请求。',
    risk: '已存储的消息缺失。如果新消息重复使用这些序列号，消费者和镜像可能跳过它们。',
    steps:
      '停止发布者，并确认 {{servers}} 启动时使用了正确的磁盘和存储目录。\n如果旧数据还在，请停止该服务器，放回数据后再启动。\n否则请从备份或镜像恢复该流，或者放弃这些消息并关闭此故障。',
    avoid: '在查明数据缺失的原因之前，不要重启其他服务器。',
  },
  inMemory: {
    evidence: '消费者尚未处理的消息：至少 {{messages}} 条。此前保存：{{streams}}。已重启：{{servers}}。',
    risk: '只存在于一台服务器内存中的流，每次重启都会丢失其消息。',
    steps:
      '如果这些消息很重要，请让发布者重新发送。\n若要在重启后保留消息，请为该流配置三个副本，或改用文件存储重新创建。\n关闭此故障。',
    avoid: '不要在磁盘上寻找这些消息：它们从未写入磁盘。',
  },
  streamsVanished: {
    title_other: '{{subject}} 已从运行中的服务器上消失',
    evidence:
      '无法访问的消息：至少 {{messages}} 条。此前保存：{{streams}}。服务器：{{servers}}。Conclave 能收到该账户的通告，但未看到删除。',
    accountOff:
      '服务器不再为 {{accounts}} 运行 JetStream。无法访问的消息：至少 {{messages}} 条。此前保存：{{streams}}。',
    risk: '发布者和消费者都会失败。消息可能仍在磁盘上。',
    steps:
      '撤销移除 {{accounts}} 或其 JetStream 的更改：修改服务器配置后重新加载，或修改账户的 JWT。磁盘上的流随后会连同消息一起恢复。在集群中，还需要逐台重启服务器，这些流才会重新选出领导者。每次重启都会清空该服务器上所有账户中只有一个副本的内存流。\n复制每台服务器的存储目录，并查看其日志。\n如果流没有恢复，请从备份恢复。\n如果这些流本就应当消失，请关闭此故障。',
    avoid: '在这些流恢复之前，不要重启服务器或重新创建它们。',
  },
  lostInMove: {
    title_other: '{{subject}} 在副本变更中丢失了数据',
    evidence:
      '缺失的消息：至少 {{messages}} 条，位于 {{servers}}。此前保存：{{streams}}。Conclave 未看到可以解释此情况的限制或请求。',
    consumers: '已消失或丢失位置的消费者：{{consumers}}。缺失的消息：至少 {{messages}} 条。此前保存：{{streams}}。',
    onlyConsumers: '已消失或丢失位置的消费者：{{consumers}}。此前保存：{{streams}}。',
    risk: '消费者可能漏收或重复收到消息。缺少消息的副本可能成为领导者。',
    steps:
      '在流页面上比较各副本和消费者。\n如果某个副本仍有这些消息，请使其成为领导者，并据此重建其他副本。\n否则请从备份或镜像恢复该流，或重新发布这些消息。\n完成后，或决定放弃这些数据时，请关闭此故障。',
    avoid: '在确定哪个副本保有消息之前，不要重启服务器或迁移领导者。',
  },
  clusterUnrecognised: {
    title: '无法识别：是重建的集群，还是另一个集群？',
    evidence: 'Conclave 在此地址未识别出任何服务器进程或流。此前的流：{{total}} 个。其消息数：{{streams}}。',
    risk: '要么所有数据都已丢失，要么此地址指向另一个集群，任何操作都会更改那个集群。',
    steps:
      '确认此地址指向正确的服务器，且它们启动时使用了各自的磁盘或卷。\n如果不是，请予以更正。任一旧流恢复后，此问题即结束。\n否则请在本指南中回答此问题。',
    avoid: '在确认这是哪个集群之前，不要创建或恢复流。',
  },
  consumerUnavailable: {
    title_other: '{{subject}} 不可用',
    evidence: '{{first}} 的 {{of}} 个副本中有 {{have}} 个可用，需要 {{need}} 个。缺失：{{servers}}。',
    risk: '流工作正常，但这些消费者不投递任何消息。',
    steps: '恢复缺失的服务器。\n之后在消费者页面上通过“编辑”将其副本数设为与流相同。',
    avoid: '不要移除缺失的服务器或删除该消费者：它会丢失消费位置。',
  },
  consumerLeaderless: {
    title_other: '{{subject}} 没有领导者',
    evidence: '{{first}} 的 {{of}} 个副本中有 {{have}} 个有响应，但已有 30 秒没有领导者。',
    risk: '流工作正常，但这些消费者不投递任何消息。',
    steps: '在“拓扑”页面确认该消费者的服务器之间有路由。\n重启其中一台服务器。',
    avoid: '在记下确认下限之前，不要删除该消费者。',
  },
  replicasDiffer: {
    title_other: '{{subject}} 的副本内容不一致',
    evidence:
      '{{first}} 在 {{servers}} 上与其他副本不同。消息：{{messages}}。序列号：{{sequences}}。字节：{{sizes}}。最完整的副本在 {{fullest}} 上，领导者是 {{leader}}。',
    risk: '客户端读到的内容取决于哪个副本是领导者。服务器不会修复此问题，流页面也可能仍将所有副本显示为已同步。',
    steps:
      '确认哪个副本是正确的。通常是最完整的那个，除非它保留了已确认或已删除的消息。\n持有这些消息的副本未过半数。请确认它们不是被有意删除的：根据 {{fullest}} 重建会恢复这些消息。\n无法确定哪个副本的消息全部正确。先复制每台服务器上此流的目录，再让最好的副本成为领导者，缩容到一个副本后再扩容，并重新发布它缺少的消息。\n让 {{fullest}} 成为 {{first}} 的领导者。之后此处会提供重建操作。\n反复让 {{first}} 的领导者让位，直到 {{fullest}} 当选：2.11 之前无法指定。之后此处会提供重建操作。\n备份 {{first}}。备份取自其领导者。\n复制领导者的副本，以替换损坏的副本。仅存于损坏副本的消息将会丢失。\n再次校验副本。校验结果一致后，此问题才会消除。',
    avoid: '不要重启、迁空或移除完好副本所在的服务器，也不要在错误的副本担任领导者时扩缩容。',
  },
  replicaConfigDiffers: {
    title_other: '{{subject}} 在 {{server}} 上的配置不同',
    evidence: '对于 {{first}}，{{server}} 与领导者 {{leader}} 在以下字段上不同：{{fields}}。',
    risk: '各副本应用的规则不同，内容可能逐渐不一致，行为也会随领导者而变。',
    steps: '在 {{server}} 的日志中查找失败的更新。\n重启 {{server}}，使其重新应用元数据组的配置。',
    avoid: '不要让 {{server}} 成为领导者。',
  },
  replicaPeersDiffer: {
    title_other: '{{subject}} 在 {{server}} 上的对等节点不同',
    evidence: '对于 {{first}}，{{server}} 报告的 Raft 组或对等节点与领导者 {{leader}} 不同。',
    risk: '各服务器计票方式不同，可能选出两个领导者，或选不出领导者。',
    steps: '备份该流，并在“元数据组”页面确认 {{server}} 已同步。\n重启 {{server}}，使其重新读取分配信息。',
    avoid: '在各服务器一致之前，不要迁移、扩缩容或移除副本。',
  },
  replicaDetached: {
    title_other: '{{subject}} 缺少 {{servers}} 上的副本',
    evidence: '对 Conclave 有响应，但与 {{first}} 的领导者没有联系：{{servers}}。',
    risk: '这些副本收不到数据，也不参与投票，下一次故障可能使其余副本停止工作。',
    steps:
      '如果该服务器刚刚启动，请等待它恢复完所有流。\n在“拓扑”页面检查其路由，并在其页面上检查健康状况。\n重启该服务器。',
    avoid: '不要停止或重启其他服务器。',
  },
  replicaCountShort: {
    title_other: '{{subject}} 的副本少于配置的数量',
    evidence: '{{first}} 配置为 R{{configured}}，实际有 {{of}} 个副本。没有服务器在构建新副本。',
    risk: '该流能容忍的故障少于其配置所示。',
    steps:
      '确认有足够的服务器符合条件。否则请添加一台：它加入后会接管缺失的副本。\n如果有符合条件的服务器而副本仍未出现，请备份该流。\n根据领导者的副本重建其副本。',
    avoid: '不要移除对等节点或迁空服务器。',
  },
  replicaBehind: {
    title_other: '{{subject}} 在 {{server}} 上滞后',
    evidence: '{{first}} 的滞后（消息或 Raft 条目）：{{lag}}。其中允许直接读取的流：{{direct}} 个。',
    risk: '该副本无法立即接管。直接读取（键值存储桶会使用）可能从它得到旧值。',
    steps:
      '在“副本滞后”页面观察滞后是否在缩小。\n检查 {{server}} 的 CPU、磁盘和路由。\n如果 {{server}} 始终跟不上负载，请将副本移到其他服务器。',
    avoid: '不要让 {{server}} 成为领导者，也不要停止其他服务器。',
  },
  catchUpStuck: {
    title_other: '{{subject}} 在 {{server}} 上没有追赶进展',
    evidence: '{{first}} 的副本已滞后，却没有存储任何消息。滞后：{{lag}}。其中允许直接读取的流：{{direct}} 个。',
    risk: '缺失的消息少了一个副本。直接读取（键值存储桶会使用）可能从它得到旧值。',
    steps:
      '检查 {{server}} 的日志和磁盘。\n让该流的领导者让位，由另一个副本发送缺失的消息。2.11 及以上版本请选择已同步的副本。如果原领导者再次当选，请继续下一步。\n修复日志中显示的问题（例如磁盘或其路由的权限），然后重启 {{server}}。\n如果仍无进展，请备份该流，并根据领导者的副本重建其副本。',
    avoid: '不要让 {{server}} 成为领导者，也不要停止其他服务器。',
  },
  reconfigurationStuck: {
    title_other: '{{subject}} 的副本变更已停滞',
    evidence: '{{first}} 的变更没有进展。未同步：{{servers}}。状态：{{status}}',
    risk: '该流没有所要求的副本，在此期间也无法迁移或扩缩容。',
    steps: '确认它所等待的服务器正在运行且仍有可用存储。\n否则请在流页面上“取消变更”。',
    avoid: '不要停止保存数据的服务器，也不要发起其他变更。',
  },
  temporarySettings: {
    title_other: '{{subject}} 仍在使用迁移时的临时设置',
    evidence: 'Conclave 为安全迁移将 {{first}} 的保留策略设为 Limits，但尚未改回 Interest。',
    risk: '保留策略为 Limits 时，流会保留已确认的消息直至写满，随后拒绝新消息。',
    steps:
      '确认该流的所有副本都已同步，且保存的消息相同。\n在流页面上使用“恢复临时设置”。\n如果该流尚未到达预期位置，请再次迁移或扩缩容。',
    avoid: '在有副本缺失或落后时，不要恢复设置。',
  },
  leaderUnstable: {
    title_other: '{{subject}} 的领导者频繁变更',
    evidence: '{{first}} 在 {{window}} 内更换了 {{changes}} 次领导者，期间没有服务器停止。其服务器：{{servers}}。',
    risk: '每次选举都会中断发布者和消费者。',
    steps: '在“活动”页面确认是否有人请求了让位。\n检查这些服务器的 CPU 和磁盘，并在“拓扑”页面检查其路由。',
    avoid: '现在不要让位或均衡领导者。',
  },
  uniqueTagShared: {
    title_other: '{{subject}} 的多个副本共用同一唯一标签',
    evidence: '{{first}} 位于 {{sharing}}，它们共用 {{tag}}。服务器的 unique_tag 不允许新副本这样放置。',
    risk: '{{tag}} 的一次故障会同时影响多个副本。',
    steps: '在“服务器”页面确认标签是否正确。\n在流页面上对其中一个副本执行“迁移副本”。',
    avoid: '不要同时维护这些服务器。',
  },
  placementUnmet: {
    title_other: '符合 {{subject}} 放置要求的服务器太少',
    evidence: '{{first}} 为 R{{of}}，要求 {{tags}}。符合的服务器：{{matching}} 台。',
    risk: '该流在当前位置工作正常，但丢失的副本无法重建。',
    steps: '在“服务器”页面确认标签是否被误改。\n为足够多的服务器加上这些标签，或在流页面上通过“编辑”修改放置。',
    avoid: '不要移除对等节点或迁空服务器。',
  },
  noRoomToRebuild: {
    title_other: '没有备用服务器能容纳 {{subject}}',
    evidence: '{{first}} 位于 {{servers}}。未预留的存储不足或已达 max_ha_assets：{{spares}}。',
    risk: '如果一台服务器丢失，其副本无法在别处重建。',
    steps: '在“副本分布”页面检查预留情况。\n提高备用服务器的限额，调低不需要那么多空间的流的 max_bytes，或添加服务器。',
    avoid: '不要移除对等节点或迁空服务器。',
  },
  haAssetLimit: {
    title_other: '{{subject}} 已达到 max_ha_assets',
    evidence: '{{server}} 上的多副本流和消费者：{{assets}} 个。限额：{{limit}}。',
    risk: '不会再有多副本流放置到该服务器，因此创建可能失败。',
    steps: '在“消费者”页面查找未使用或只需一个副本的多副本消费者。\n提高 max_ha_assets，或添加服务器。',
    avoid: '不要迁空其他服务器。',
  },
  replicasInOneZone: {
    title_other: '{{subject}} 的所有副本位于同一可用区',
    evidence: '{{first}} 位于 {{servers}}，全部在 {{zone}}，而其他可用区有符合条件的服务器。',
    risk: '该可用区故障会使该流不可用。',
    steps:
      '在“故障影响”页面查看该可用区故障的影响。\n在流页面上“迁移副本”，并指定其他可用区的标签。\n在服务器上设置 unique_tag，使新的流分散放置。',
    avoid: '不要同时迁移一个流的多个副本。',
  },
  leadersUneven: {
    title_other: '{{subject}} 担任领导者的流过多',
    evidence: '{{server}} 是 {{leads}} 个多副本流的领导者。均衡时应为 {{even}} 个。',
    risk: '它承担了更多工作，其故障也会中断更多的流。',
    steps: '在“副本分布”页面通过“均衡领导者”预览迁移。\n在空闲时段执行：每次迁移都会短暂中断写入。',
    avoid: '有副本滞后时不要均衡。',
  },
  haAssetsMany: {
    title_other: '{{subject}} 运行的 Raft 组很多',
    evidence: '{{server}} 上有 {{assets}} 个多副本流和消费者。',
    risk: '每个组都有各自的心跳和选举，因此重启和故障切换耗时更长。',
    steps: '在“消费者”页面查找未使用或只需一个副本的多副本消费者。\n添加服务器，或合并流。',
    avoid: '在该服务器追赶完成之前，不要重启下一台。',
  },
} as const;
