export default {
  metaLeaderless: {
    title: '元组没有领导者',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。上一任领导者：{{last}}。',
    risk: '无法创建或更改任何内容。现有的流可继续工作。',
    steps:
      '请稍候：选举最多需要 10 秒。\n在“拓扑”页面确认对等节点之间都有路由。\n检查各对等节点的 CPU、磁盘和日志。\n使用原有名称和数据启动缺失的服务器。',
    avoid: '不要移除对等节点，也不要重启仍在运行的服务器。',
  },
  metaNoQuorum: {
    title: '元组已失去法定人数',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。缺失：{{servers}}。',
    risk: '在再恢复 {{short}} 个对等节点之前，无法创建或更改任何内容。',
    steps:
      '确认缺失的服务器是已停止还是仅网络不通。\n使用原有名称和数据启动它们。\n若它们已永久丢失，请在“元组”页面使用“救援”（2.15 及以上）。',
    avoid: '不要移除对等节点或清空磁盘。使用新名称的服务器无法恢复法定人数。',
  },
  metaOneShort: {
    title: '元组已无容错能力',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。缺失：{{servers}}。',
    risk: '再发生一次故障，就无法创建或更改任何内容。',
    steps: '恢复缺失的对等节点。\n在“元组”页面等待所有对等节点同步完成。',
    avoid: '不要停止、重启或移除仍在运行的服务器。',
  },
  metaRescue: {
    title: '元组正在未达多数的情况下运行',
    evidence: '救援已将法定人数降为 {{of}} 个对等节点中的 {{need}} 个。{{have}}/{{of}} 可用。',
    risk: '若故障服务器此时恢复，可能出现两个元组领导者。救援在五分钟后结束。',
    steps: '确保故障服务器无法启动。\n在救援结束前，于“元组”页面逐一移除它们。',
    avoid: '其间不要启动其中任何一台。',
  },
  metaSplit: {
    title: '服务器追随不同的元组领导者：{{leaders}}',
    evidence: '服务器及其报告的领导者：{{views}}。',
    risk: '两侧都可能接受对流和消费者的更改。两侧重新连通时，其中一侧的更改会丢失。',
    steps: '停止创建和更改流及消费者。\n在“拓扑”页面找出中断的路由或网关。\n备份其间创建或更改过的流。\n恢复连接。',
    avoid: '不要移除对等节点或发起救援。',
  },
  metaDomainShared: {
    title: '相互独立的 JetStream 系统使用了同一个域',
    evidence: '这些服务器共用系统账户和域，却各自领导或运行 JetStream：{{servers}}。',
    risk: 'API 请求可能到达任一系统，Conclave 也无法区分它们的流。',
    steps:
      '比较这些服务器配置中的 jetstream 块。\n为每个系统设置各自的域，或让叶子节点扩展中心集群。\n重启配置有改动的服务器。',
    avoid: '在各系统拥有各自的域之前，不要移除服务器或删除流。',
  },
  metaLeaderUnstable: {
    title: '元组领导者频繁更换',
    evidence: '{{period}} 内的更换次数（不含停机时的更换）：{{changes}}。领导者：{{leaders}}。',
    risk: '每次选举期间，JetStream API 请求都会失败或超时。',
    steps:
      '在“活动”页面查看是否有人让领导者让位。\n在“拓扑”页面查找缓慢或缺失的路由。\n检查这些领导者的 CPU、内存和磁盘。',
    avoid: '不要让元组领导者让位，也不要均衡领导者。',
  },
  metaPeerGone: {
    title: '元组仍计入长时间缺席的 {{peer}}',
    evidence: '它是 {{of}} 个对等节点之一，法定人数为 {{need}}。',
    risk: '不再恢复的对等节点（例如服务器改名前的旧名称）会降低容错能力。',
    steps:
      '确认这台服务器是否还会恢复。\n若会，请使用原有名称和数据启动它。\n若已永久丢失，请在“元组”页面使用“移除服务器”，该操作会先列出将丢失的流。',
    avoid: '若其磁盘上存有所需流的唯一副本，不要移除它。',
  },
  metaPeerBehind: {
    title: '{{subject}} 落后于元组领导者',
    evidence: '据 {{leader}} 报告，它缺少的 Raft 日志条目数：{{entries}}。',
    risk: '它未应用对流和消费者的最新更改，也无法接任领导者。',
    steps:
      '在“元组”页面观察其滞后是否缩小。\n检查它的日志、磁盘以及到 {{leader}} 的路由。\n若持续落后，请在其他对等节点均已同步时重启它。',
    avoid: '不要停止其他对等节点。',
  },
  metaNotPeer: {
    title: '{{subject}} 在元组之外运行 JetStream',
    evidence: '元组领导者 {{leader}} 未将其列为对等节点。',
    risk: '它没有投票权，也不会获得新副本。已移除但仍在运行的服务器约五分钟后会重新加入。',
    steps: '在“活动”页面查看它是否被移除。\n若是有意移除，请停止它。\n否则请检查其路由和日志，并等待它加入。',
    avoid: '其间不要移除其他服务器。',
  },
  metaSizeWrong: {
    title: '元组的规模与其对等节点不符',
    evidence: '领导者按规模 {{of}}、法定人数 {{need}} 计算。它列出的对等节点数：{{peers}}。',
    risk: '法定人数过高则无法承受故障，过低则无法避免出现两个领导者。',
    steps:
      '在“元组”页面比较对等节点与应运行 JetStream 的服务器。\n启动从未加入的服务器。\n检查配置中的路由和网关：新元组据此确定规模。',
    avoid: '不要停止或移除对等节点。',
  },
  metaSnapshotSlow: {
    title: '元组快照缓慢',
    evidence: '{{leader}} 上的最近一次快照耗时 {{took}}。',
    risk: '每次快照期间，JetStream API 请求都可能停顿。',
    steps:
      '检查 {{leader}} 的 CPU 和磁盘。\n删除不再使用的流和消费者。\n若其数量持续增长，请将它们分散到多个 JetStream 域。',
    avoid: '不要批量创建流或消费者。',
  },
  metaLogLarge: {
    title: '元组的日志未被压缩',
    evidence: '{{leader}} 上自最近一次快照以来的大小：{{size}}。条目数：{{entries}}。',
    risk: '服务器重启和追赶所需的时间会变长。',
    steps:
      '在 {{leader}} 的日志中查找快照错误。\n检查其配置中的 meta_compact 和 meta_compact_size。\n找出频繁创建和删除消费者的应用。',
    avoid: '不要删除数据目录中的文件。',
  },
  apiQueueLong: {
    title: 'JetStream API 请求正在 {{subject}} 上积压',
    evidence: '{{server}} 上等待中的请求数：{{pending}}。',
    risk: '客户端超时后重试，会使队列更长。队列达到上限时，所有等待中的请求都会被丢弃。',
    steps:
      '在“客户端”页面查找发送大量消息或刚刚重连的应用。\n让它们停止轮询流或消费者信息，并停止循环创建消费者。\n在“服务器”页面检查元组领导者的 CPU 和内存。',
    avoid: '不要让元组领导者让位：负载会随之转移。请推迟批量更改。',
  },
  apiLimitReached: {
    title: '{{subject}} 丢弃了 JetStream API 请求',
    evidence: '{{server}} 上的队列最近一次于 {{at}} 达到上限。当时丢弃的请求数：{{dropped}}。',
    risk: '被丢弃的请求不会得到响应，因此创建、更改和查询流及消费者会随机失败。',
    steps:
      '在“客户端”页面查找发送大量消息或刚刚重连的应用。\n让它们停止轮询流或消费者信息，并停止循环创建消费者。\n在“服务器”页面检查元组领导者的 CPU 和内存。',
    avoid: '不要让元组领导者让位：负载会随之转移。请推迟批量更改。',
  },
  routeMissing: {
    title: '运行中的服务器之间没有路由：{{routes}}',
    evidence: '集群 {{cluster}} 中缺失的路由数：{{missing}}。',
    risk: '其他服务器不会代为转发，因此两端的客户端收不到彼此的消息。领导者在一端、对等节点在另一端的 Raft 组会反复选举。',
    steps:
      '在“拓扑”页面查看两端各自的报告。\n在两台服务器的日志中查找路由错误。\n检查两者之间的防火墙、DNS 和 TLS，以及 routes 和 advertise 设置。它们会自动重连。',
    avoid: '不要移除其中任何一台：两者都在运行。',
  },
  routeOneWay: {
    title: '元组领导者 {{leader}} 收不到 {{followers}} 的任何数据',
    evidence: '仍在追随 {{leader}}，但已超过 10 秒未与其联系：{{followers}}。',
    risk: '流量似乎只能单向传输。这样的对等节点不计入法定人数，其客户端的消息可能丢失。',
    steps:
      '在两端的日志中查找慢消费者和失效连接。\n检查从 {{followers}} 到 {{leader}} 的网络：防火墙规则、丢包、MTU。\n若网络正常，请检查追随者的磁盘是否卡住。',
    avoid: '不要移除对等节点或停止其他服务器。',
  },
  routeSlow: {
    title: '路由缓慢：{{links}}',
    evidence: '{{worst}} 的往返时间为 {{rtt}}。',
    risk: '法定人数依赖此类路由时，写入会变慢。',
    steps:
      '在“拓扑”页面比较往返时间。\n检查这些服务器之间的网络及其 CPU。\n若某台服务器是有意部署在远处的，请接受此问题。',
    avoid: '不要把领导者移到路由缓慢的服务器上。',
  },
  linkCongested: {
    title: '服务器之间的数据正在积压：{{links}}',
    evidence: '{{worst}} 上有 {{pending}} 待发送。',
    risk: '消息会延迟。达到 max_pending 时连接会被关闭，待发送的数据随之丢失。',
    steps:
      '在“客户端”页面找出发送量最大的应用。\n检查这些服务器之间的带宽以及接收方的 CPU。\n降低发布速率，或让发布者与订阅者连接到同一台服务器。',
    avoid: '不要移动或增加副本：它们通过同样的连接复制。',
  },
  gatewayMissing: {
    title: '{{subject}} 没有通往集群 {{cluster}} 的网关',
    evidence: '未与其连接：{{servers}}。已连接的服务器数：{{connected}}。',
    risk: '它们的客户端无法访问 {{cluster}} 中的订阅者和流。',
    steps:
      '确认 {{cluster}} 的服务器是否在运行。\n在日志中查找网关错误。\n检查网关端口的防火墙、DNS 和 TLS。\n若 {{cluster}} 已退役，请将此问题静音，直到 Conclave 不再等待它（默认一天后）。',
    avoid: '不要在这些集群之间移动流。',
  },
  leafMissing: {
    title: '叶子节点已断开：{{leafs}}',
    evidence: '不再被任何服务器列出的叶子节点数：{{missing}}。最近连接于 {{hubs}}。',
    risk: '其客户端与中心集群隔绝，跨此连接的镜像和源会落后。',
    steps:
      '确认叶子节点是否在运行。\n在其日志中查找连接、TLS 和授权错误。\n若它已退役，请将此问题静音，直到 Conclave 不再等待它（默认一天后）。',
    avoid: '不要删除依赖它的镜像和源：它恢复后会自动追赶。',
  },
} as const;
