export default {
  serverSilent: {
    title_other: '{{subject}} 无响应',
    evidence: '未通告关闭。',
    risk: '其副本无法提供服务，其客户端必须重新连接。',
    steps:
      '检查 {{subject}} 上的进程。\n从日志中查明发生了什么。\n请使用相同的服务器名称和数据目录重启。\n若其磁盘或主机已丢失，请替换它。\n它离开后新加入集群的服务器：{{joined}}。这可能是使用新名称的替代者。若是如此，且其原有数据已永久丢失，请完成替换。',
    avoid: '不要将其从集群移除，也不要清空其磁盘。',
  },
  serverAbsent: {
    title_other: '{{subject}} 无响应',
    evidence: '它是元数据组的对等节点或此前出现过，但自 Conclave 连接以来从未响应。',
    risk: '其副本无法提供服务。仅存在于其上的流可能不会出现在列表中。',
    steps:
      '请检查进程及其日志。\n请使用相同的服务器名称和数据目录启动。\n若它不会再恢复，请替换它。对于未启用 JetStream 的服务器，请改为接受此故障。\n它离开后新加入集群的服务器：{{joined}}。这可能是使用新名称的替代者。若是如此，且其原有数据已永久丢失，请完成替换。',
    avoid: '若其磁盘上可能还存有某个流的唯一副本，不要移除它。',
  },
  serverStopped: {
    title_other: '{{subject}} 已停止',
    evidence: '已通告关闭。',
    risk: '其副本无法提供服务。',
    steps:
      '请使用相同的服务器名称和数据目录启动。\n若其磁盘或主机已丢失，请替换它。\n它离开后新加入集群的服务器：{{joined}}。这可能是使用新名称的替代者。若是如此，且其原有数据已永久丢失，请完成替换。',
    avoid: '此服务器恢复前，不要停止其他服务器。',
  },
  serverUnheard: {
    title_other: '{{subject}} 无响应',
    evidence: '仍在运行，且与 {{seenBy}} 保持联系。',
    risk: 'Conclave 看不到其上的流，部分客户端可能也无法访问。',
    steps: '请检查到此服务器的路由。',
    avoid: '不要重启或移除它。',
  },
  serverLeaving: {
    title_other: '{{subject}} 处于跛脚鸭模式',
    evidence: '退出前仍会响应。',
    risk: '其副本即将停止服务。',
    steps: '请等待其退出，然后重新启动。',
    avoid: '此服务器恢复前，不要停止其他服务器。',
  },
  serverUnhealthy: {
    title_other: '{{subject}} 未通过健康检查',
    evidence: '错误数：{{errors}}。第一个：{{reason}}',
    risk: '其副本可能无法存储新消息。',
    steps: '请检查其日志和磁盘。\n若问题持续，请在其他部分均健康时重启它。',
    avoid: '不要把领导者迁到它上面。',
  },
  outOfStorage: {
    title_other: '{{subject}} 的磁盘已满',
    evidence: '服务器已停用 JetStream。',
    risk: '其副本无法提供服务。JetStream 不会自动恢复。',
    steps: '请释放磁盘空间，然后重启服务器。',
    avoid: '不要删除其数据目录中的文件。',
  },
  writeError: {
    title: '{{subject}} 无法写入磁盘',
    evidence: '其健康检查报告：{{reason}}',
    risk: '受影响的副本在服务器重启前不再存储任何内容。没有其他副本的流会拒绝所有消息。',
    steps:
      '请检查服务器日志，以及磁盘的空间、权限和 I/O 错误。\n请排除故障原因。\n请使用相同的名称和数据目录重启服务器。',
    avoid: '磁盘修复前不要重启，也不要删除其数据目录中的文件。',
  },
  jetStreamDisabled: {
    title: '{{subject}} 上的 JetStream 已停用',
    evidence: '服务器仍在运行并有响应，但报告 JetStream 已关闭。',
    risk: '其副本无法提供服务。JetStream 不会自动恢复。',
    steps:
      '请在其日志中查找原因，例如磁盘已满或只读。\n请修复磁盘，或恢复其配置中的 jetstream 块。\n请使用相同的名称和数据目录重启服务器。',
    avoid: '不要将其从集群移除，也不要清空其磁盘。',
  },
  restartLoop: {
    title_other: '{{subject}} 反复重启',
    evidence: '自 {{first}} 以来重启 {{restarts}} 次，其中 {{crashes}} 次未通告关闭。',
    risk: '其副本可能永远无法追上，且每次重启都会断开其客户端。',
    steps:
      '请查看上次重启前的日志末尾，并检查它是否因内存不足被终止。\n若存活探针在它恢复流的过程中将其停止，请添加启动探针或放宽时限。\n请等待它完全恢复。',
    avoid: '它不稳定期间，不要重启其他服务器，也不要移除它。',
  },
  duplicateName: {
    title_other: '{{subject}} 与另一台服务器重名',
    evidence: 'ID {{older}} 和 {{newer}} 都以 {{server}} 的名称响应。后者于 {{uptime}}前启动。',
    risk: 'Conclave 会混淆它们的报告。在同一个 JetStream 域中，它们还会被当作同一个对等节点，可能丢失已确认的消息。',
    steps:
      '请找到这两个进程：每个进程启动时都会在日志中记录其 ID。\n请停止没有此服务器数据目录的那个，通常是较新的。\n再次启动前，请为它设置独立的 server_name。',
    avoid: '不要从集群移除此名称：那样会把真正的服务器一并移除。',
  },
  storageFull: {
    rejecting: '{{server}} 已满，正在拒绝消息',
    title_other: '{{subject}} 的存储即将耗尽',
    evidence: '{{server}} 已用 {{used}}，共 {{limit}}（{{share}}）。',
    risk: '达到此上限后，服务器会拒绝其所有文件存储流的消息，其上的多副本流也会失去领导者。磁盘本身可能更早写满：NATS 不报告磁盘大小。',
    steps:
      '查看哪些流占用了空间，以及磁盘是否还有空间。\n若有空间，请提高 max_file_store 并逐台重启服务器。每次等它重新加入元数据组即可，不必等健康检查通过：在流的多数服务器有空间之前，健康检查可能一直失败。\n否则请把副本迁到有空间的服务器。\n最后手段：清除旧消息，或删除一个可以舍弃的流。所有服务器都已写满的流没有领导者，无法清除或迁移，只能删除。',
    avoid: '不要在其上添加流或副本，也不要删除数据目录中的文件。',
  },
  memoryStoreFull: {
    rejecting: '{{server}} 的内存存储已满，正在拒绝消息',
    title_other: '{{subject}} 的内存存储即将耗尽',
    evidence: '{{server}} 已用 {{used}}，共 {{limit}}（{{share}}）。',
    risk: '达到此上限后，服务器会拒绝其所有内存存储流的消息。',
    steps:
      '请在“流”页面查找最大的内存存储流。\n请为它们设置上限、清除它们，或把副本迁到其他服务器。\n若主机还有空闲内存，请提高 max_memory_store。',
    avoid: '不要为释放内存而重启服务器：没有其他副本的内存存储流会丢失消息。',
  },
  storageFullSoon: {
    title: '{{subject}} 的存储很快会写满',
    evidence: '{{server}} 已用 {{used}}，共 {{limit}}。按最近 {{observed}}的速度，约 {{left}}后写满。',
    risk: '届时它会拒绝其所有文件存储流的消息。',
    steps:
      '请在“流”页面查找正在增长的流。\n请为它们设置大小或时间上限，或把副本迁到其他服务器。\n若磁盘还有空间，请提高 max_file_store 并逐台重启服务器。',
    avoid: '若消费者仍需要某个流的消息，不要清除该流。',
  },
  storageReserved: {
    title_other: '{{subject}} 可预留的存储所剩无几',
    evidence: '在 {{server}} 上，流已预留 {{used}}，{{setting}} 共 {{limit}}（{{share}}）。',
    risk: '无论服务器多空，max_bytes 超过剩余量的流都无法在其上创建或重建。',
    steps: '请查找 max_bytes 远大于实际大小的流。\n请降低这些上限、提高 {{setting}}，或添加服务器。',
    avoid: '不要把 max_bytes 降到流的当前大小以下：最旧的消息会被删除。',
  },
  memoryHigh: {
    title_other: '{{subject}} 内存不足',
    evidence: '{{server}} 已用 {{used}}，其 GOMEMLIMIT 为 {{limit}}。',
    risk: '服务器会花更多时间回收垃圾；若超出主机或容器的内存，会被终止。',
    steps:
      '请在服务器页面查看其内存是否持续增长。\n请查找较大的内存存储流、数量过多的消费者，以及待发送字节很多的客户端。\n请为它增加内存并提高 GOMEMLIMIT，或迁出副本。',
    avoid: '不要把 GOMEMLIMIT 设得高于其容器的内存。',
  },
  cpuHigh: {
    title_other: '{{subject}} CPU 不足',
    evidence: '{{server}} 已用其可用 CPU 的 {{share}}。核心数：{{cores}}。',
    risk: '发布和投递会变慢，其上的领导者可能失去领导权。',
    steps:
      '请在“服务器”页面把它的领导者数和连接数与其他服务器比较。\n若它承担的领导者过多，请均衡领导者。\n否则请为它增加核心，或迁出副本。',
    avoid: '不要把领导者或副本迁到它上面。',
  },
  diskWait: {
    title_other: '{{subject}} 正在等待磁盘',
    evidence: '{{server}} 上排队等待磁盘的操作平均有 {{waiting}} 个。',
    risk: '写入的确认会延迟，其副本会滞后。',
    steps:
      '请在主机上检查磁盘的延迟和 IOPS 限制。\n若磁盘并不繁忙，请提高 max_concurrent_io。\n否则请换用更快的磁盘，或迁出副本。',
    avoid: '不要把领导者或副本迁到它上面。',
  },
  connectionsNearLimit: {
    title_other: '{{subject}} 的连接数即将用尽',
    evidence: '{{server}} 上的连接数：{{used}}，上限 {{limit}}。',
    risk: '达到上限后它会拒绝新客户端，包括从故障服务器转来的客户端。',
    steps: '请在“客户端”页面查找连接数超出需要的应用。\n请修复该应用，或提高 max_connections 并重新加载配置。',
    avoid: '不要停止其他服务器：其客户端可能无处可连。',
  },
  slowConsumers: {
    title_other: '{{subject}} 出现了慢消费者',
    evidence: '最近 {{within}}内，{{server}} 上新增慢消费者 {{times}} 个。',
    risk: '读取过慢的客户端会被断开，并丢失等待发送给它的核心 NATS 消息。',
    steps:
      '请在“客户端”页面打开“已关闭”，查看哪些客户端被断开。\n请让它们读得更快、用队列组分担工作，或改用拉取消费者。',
    avoid: '不要只提高 max_pending：这会消耗内存，且只是推迟断开。',
  },
  slowConsumerLinks: {
    title: '{{subject}} 向其他服务器发送不及',
    evidence: '最近 {{within}}内，{{server}} 的路由、网关或叶子节点连接有 {{times}} 次成为慢消费者。',
    risk: '此类连接会停滞或被关闭。核心 NATS 消息可能丢失，副本和镜像会滞后。',
    steps:
      '请在服务器日志中搜索“Slow Consumer”，确定是哪个连接。\n请在“拓扑”页面查看其往返时间和待发送字节。\n请检查两台服务器之间的网络，以及接收方的 CPU。',
    avoid: '现在不要迁移副本：这会增加服务器之间的流量。',
  },
  apiErrors: {
    title: '{{subject}} 上的 JetStream API 请求持续失败',
    evidence: '{{server}} 拒绝了 {{share}} 的请求。每分钟错误数：{{rate}}。',
    risk: '失败的请求也会加重服务器负载。可能的原因：应用在重试不可能成功的操作或查询不存在的对象，或集群缺少领导者或资源。',
    steps:
      '请在“账户”页面查找 API 错误数在增长的账户。\n请在该账户中用“nats events --js-advisory”找出失败的请求。\n请修复该应用，或创建它所请求的对象。',
    avoid: '在弄清哪些请求失败之前，不要重启服务器。',
  },
  clientsStalled: {
    title_other: '{{subject}} 持续阻滞发布者',
    evidence: '{{server}} 上每分钟阻滞 {{rate}} 次。',
    risk: '因某个订阅者或其他服务器读取过慢，发布者被迫等待。',
    steps: '请在“客户端”页面查找待发送字节最多的连接。\n请让它们读得更快，或用队列组分担工作。',
    avoid: '不要靠增加发布者来弥补。',
  },
  connectionChurn: {
    title: '{{subject}} 持续收到大量新连接',
    evidence: '{{server}} 上每分钟新建 {{rate}} 个连接。',
    risk: '每个连接都需要握手和认证，其订阅还要传播到其他服务器。',
    steps:
      '请在“客户端”页面打开“已关闭”，查看是谁在连接以及连接为何结束。\n如果是应用，请让每个应用保持一个长连接。\n如果是负载均衡器的探测，请将其指向监控端口的 /healthz。',
    avoid: '不要为此降低 max_connections：其他客户端也会被拒绝。',
  },
  certificateExpiring: {
    title: '{{subject}} 的 TLS 证书即将过期',
    evidence: '在 {{server}} 上，{{blocks}} 中的证书将在 {{left}}后（{{end}}）过期。',
    risk: '此后，会验证该证书的新连接都将失败。已建立的连接不受影响。',
    steps: '请续期证书并替换其文件。\n请在各服务器的页面上用“重新加载”重新加载其配置。',
    avoid: '不要只替换文件：重新加载前，服务器仍使用旧证书。',
  },
  certificateExpired: {
    title: '{{subject}} 的 TLS 证书已过期',
    evidence: '在 {{server}} 上，{{blocks}} 中的证书已于 {{end}} 过期。',
    risk: '会验证该证书的新连接都会失败。已建立的连接在断开前不受影响。',
    steps: '请续期证书并替换其文件。\n请在各服务器的页面上用“重新加载”重新加载其配置。',
    avoid: '在此之前不要重启服务器或客户端：它们可能无法再次连接。',
  },
  clocksApart: {
    title_other: '{{subject}} 的时钟与其他服务器不一致',
    evidence: '{{ahead}} 比 {{behind}} 快 {{apart}}。',
    risk: '消息的时间戳取决于哪台服务器是领导者。时间上限、重新投递和凭据过期可能过早或过晚生效。',
    steps: '请检查两台主机的时间同步（NTP）。\n请校正错误的时钟，尽量逐步调整。',
    avoid: '不要把时钟大幅调快：其服务器会立即按 max_age 删除消息。',
  },
  versionsDiffer: {
    title_other: '{{subject}} 的版本低于集群中的其他服务器',
    evidence: '{{server}} 运行 {{version}}，而 {{other}} 运行 {{newest}}。',
    risk: '行为取决于哪台服务器是领导者，且较旧的服务器不会运行使用了新功能的流。',
    steps: '请在“服务器”页面查看还剩哪些服务器。\n请通过“滚动重启”页面完成升级。',
    avoid: '所有服务器升级前，不要使用新版本的功能。',
  },
  settingsDiffer: {
    title_other: '{{subject}} 的配置与其集群不一致',
    evidence: '{{setting}} 在 {{server}} 上为 {{value}}，在 {{other}} 上为 {{usual}}。',
    risk: '重新连接或领导者变更后，在一台服务器上可行的操作可能在另一台上失败。',
    steps: '请比较这两台服务器的配置文件。\n请更正有误的一份并重新加载。多数 jetstream 设置需要重启。',
    avoid: '不要同时重启多台服务器。',
  },
  knownFault: {
    title_other: '{{subject}} 运行的版本存在已知缺陷',
    steps: '请备份重要的流。\n请阅读升级说明，然后通过“滚动重启”页面升级到受支持版本的最新补丁。',
  },
  versionLosesAssets: {
    evidence: '{{server}} 运行 {{version}}，该版本可能丢失流或消费者。已在 {{fixed}} 中修复。',
    risk: '崩溃或更新流可能导致它们消失。',
    avoid: '不要同时升级多台服务器。',
  },
  versionLosesMessages: {
    evidence: '{{server}} 运行 {{version}}，该版本可能丢失已存储的消息。已在 {{fixed}} 中修复。',
    risk: '在少数情况下，崩溃、长时间停顿或文件压实会丢失已确认的消息。',
    avoid: '不要同时升级多台服务器。',
  },
  versionSkipsMessages: {
    evidence: '{{server}} 运行 {{version}}，其上确认策略为“all”的消费者可能跳过消息。已在 {{fixed}} 中修复。',
    risk: '待确认的消息被删除时，更早的消息都会被视为已确认，不再重新投递。',
    avoid: '此类消费者有待确认消息时，不要删除单条消息或按主题清除。',
  },
  versionPurgesStream: {
    evidence: '{{server}} 运行 {{version}}，该版本可能清空其上采用 Interest 保留策略的流。已在 {{fixed}} 中修复。',
    risk: '在少数情况下，消费者刚启动就被删除，会使服务器删除该流的全部消息，包括其他消费者仍然需要的消息。',
    avoid: '不要在此类流上使用短时存在的消费者，也不要在消费者刚创建或服务器刚重启后删除消费者。',
  },
  versionDiverges: {
    evidence: '{{server}} 运行 {{version}}，该版本的副本可能出现不一致。已在 {{fixed}} 中修复。',
    risk: '在少数情况下，服务器离开一段时间或对等节点被移除后，各副本的内容会不同。',
    avoid: '不要同时升级多台服务器。',
  },
  lazySync: {
    title_other: '{{subject}} 在消息落盘前就确认',
    evidence: '{{server}} 每 {{interval}}同步一次文件。',
    risk: '断电可能使单副本的流，或其服务器同时故障的流，丢失最新的消息。',
    steps: '请确认各副本所在的主机不共用电源。\n若已确认的消息绝不允许丢失，请设置 sync_interval: always。',
    avoid: '未经负载测试不要更改：这会明显降低吞吐量。',
  },
} as const;
