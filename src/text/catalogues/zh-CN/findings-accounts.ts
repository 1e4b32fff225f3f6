export default {
  accountFull: {
    title: '{{TheAccount}} 已满，正在拒绝消息',
    evidence: '已使用 {{used}}，限额为 {{limit}}（{{setting}}），每个副本都计算在内。已容纳不下通常大小的新消息。',
    risk: '受此限额约束的所有流和存储桶都会拒绝写入，无论它们自身还有多少空间。',
    steps:
      '请打开该账户的页面，再按大小对其流排序。\n如果服务器还有空间，请在账户的 JWT 中提高限额，或在每台服务器的配置中提高并重新加载。\n否则请清除或删除不再需要的数据，或降低最大的几个流的上限。',
    avoid: '不要增加副本：每个副本都计入限额。不要清除消费者仍需要的消息。',
  },
  accountFullSoon: {
    title: '{{TheAccount}} 将在约 {{left}} 后写满',
    evidence: '已使用 {{used}}，限额为 {{limit}}（{{setting}}），每小时增长 {{hourly}}。',
    risk: '达到限额后，受其约束的所有流和存储桶都会拒绝写入。',
    steps:
      '请打开该账户的页面，找出正在增长的流。\n请为它们设置最大容量或最长保留时间，或让其消费者恢复工作。\n如果增长符合预期，请提高账户的限额。',
    avoid: '不要把限额提高到超出服务器的存储能力。',
  },
  accountReserved: {
    title: '{{TheAccount}} 可预留的存储所剩无几',
    evidence: '其流已预留 {{used}}，{{setting}} 共 {{limit}}（{{share}}），每个副本都计算在内。',
    risk: '无论实际存储多少，max_bytes 超过剩余量的流或存储桶都无法创建。',
    steps: '请查找 max_bytes 远大于实际大小的流。\n请降低这些上限，或提高账户的限额。',
    avoid: '不要把 max_bytes 降到流的当前大小以下：最旧的消息会被删除。',
  },
  accountNearlyFull: {
    title: '{{TheAccount}} 的存储已使用 {{share}}',
    evidence: '已使用 {{used}}，限额为 {{limit}}（{{setting}}），每个副本都计算在内。',
    risk: '达到限额后，受其约束的所有流和存储桶都会拒绝写入。',
    steps: '请打开该账户的页面，再按大小对其流排序。\n请提高账户的限额，或降低最大的几个流的上限。',
    avoid: '不要增加副本：每个副本都计入限额。',
  },
  accountConnections: {
    title: '{{TheAccount}} 已使用连接数限额的 {{share}}',
    evidence: '连接数：{{used}}，限额为 {{limit}}。',
    risk: '达到限额后，服务器会拒绝新的客户端，包括只是重连的客户端。',
    steps:
      '请打开“客户端”，查找此账户中连接数超出需要的应用。\n请修复或停止该应用，或用 nsc edit account --conns 提高限额并推送账户。',
    avoid: '不要踢出仍需要的客户端：其名额可能被其他客户端占用。',
  },
  accountLeafNodes: {
    title: '{{TheAccount}} 已使用叶子节点连接数限额的 {{share}}',
    evidence: '叶子节点连接数：{{used}}，限额为 {{limit}}。',
    risk: '达到限额后，服务器会拒绝此账户的其他叶子节点。',
    steps:
      '请打开“客户端”，检查该账户的叶子节点。\n请移除不需要的叶子节点，或用 nsc edit account --leaf-conns 提高限额并推送账户。',
    avoid: '不要踢出叶子节点：其客户端会与集群的其余部分断开。',
  },
  accountStreams: {
    title: '{{TheAccount}} 已使用流数量限额的 {{share}}',
    evidence: '流数量：{{used}}，限额为 {{limit}}（{{setting}}）。存储桶也算作流。',
    risk: '达到限额后，无法创建或恢复流和存储桶。现有的流不受影响。',
    steps: '请打开该账户的流，查找不再使用的流。\n请删除它们，或提高账户的限额。',
    avoid: '不要为了重新创建而删除流：其名额可能被其他客户端占用。',
  },
  accountConsumers: {
    title: '{{theAccount}} 的某个流已使用消费者数量限额的 {{share}}',
    evidence: '{{streams}} 上的消费者数量：{{used}}，限额为 {{limit}}（{{setting}}）。该限额对每个流分别生效。',
    risk: '达到限额后，无法在该流上创建消费者。有序消费者和键监视也会失败。',
    steps: '请打开该流，查找不再使用的消费者。\n请删除它们，并让其应用设置不活动阈值。也可以提高账户的限额。',
    avoid: '不要删除正在使用的持久消费者：其位置会丢失。',
  },
  operatorJwtExpiring: {
    title: 'Operator {{operator}} 的 JWT 即将过期',
    evidence: '{{server}} 已加载的 JWT 的过期时间：{{expires}}。',
    risk: 'Operator JWT 过期后，nats-server 2.15.4 及更高版本会拒绝其用户，并且无法启动。',
    steps:
      '请用 nsc describe operator 查看过期时间。\n请用 nsc edit operator --expiry 延后过期时间，并把新的 JWT 写入每台服务器的配置。\n请重新加载配置。2.15.4 之前的服务器需要改为滚动重启。',
    avoid: '在服务器的配置包含新的 JWT 之前，不要重启或升级它。',
  },
  operatorJwtExpired: {
    title: 'Operator {{operator}} 的 JWT 已过期',
    evidence: '{{server}} 已加载的 JWT 的过期时间：{{expires}}。',
    risk: 'Operator JWT 过期后，nats-server 2.15.4 及更高版本会拒绝其用户，并且无法启动。',
    steps:
      '请用 nsc describe operator 查看过期时间。\n请用 nsc edit operator --expiry 延后过期时间，并把新的 JWT 写入每台服务器的配置。\n请重新加载配置。2.15.4 之前的服务器需要改为滚动重启。',
    avoid: '在服务器的配置包含新的 JWT 之前，不要重启或升级它。',
  },
  accountJwtExpiring: {
    title: '{{theAccount}} 的 JWT 即将过期',
    evidence: '过期时间：{{expires}}。',
    risk: '届时服务器会断开该账户的所有客户端，并拒绝新的客户端。',
    steps:
      '请用 nsc describe account 查看过期时间。\n请用 nsc edit account --expiry 延后过期时间，然后运行 nsc push。如果使用内存解析器，请更新配置并重新加载。',
    avoid: '不要改为创建新账户：流属于账户的密钥。',
  },
  accountJwtExpired: {
    title: '{{theAccount}} 的 JWT 已过期',
    evidence: '过期时间：{{expires}}。',
    risk: '该账户的客户端都无法连接。',
    steps:
      '请用 nsc describe account 查看过期时间。\n请用 nsc edit account --expiry 延后过期时间，然后运行 nsc push。如果使用内存解析器，请更新配置并重新加载。\n请重启已停止重连的客户端。',
    avoid: '不要改为创建新账户：流属于账户的密钥。',
  },
  userJwtExpiring: {
    title: '{{theAccount}} 中有用户 JWT 即将过期',
    evidence: '已连接的用户：{{users}}（共 {{number}} 个）。最早的过期时间：{{expires}}。',
    risk: '届时服务器会断开这些用户，并拒绝其凭据。',
    steps:
      '请打开“客户端”，查看哪些应用以这些用户登录。\n请用 nsc edit user --expiry 延后过期时间，并部署新的凭据。\n请让客户端重连：连接会一直使用登录时的 JWT。',
    avoid: '在客户端拿到新凭据之前，不要吊销这些用户。',
  },
  userJwtExpired: {
    title: '{{theAccount}} 中有用户 JWT 已过期',
    evidence: '此后未使用新 JWT 连接的用户：{{users}}（共 {{number}} 个）。最早的过期时间：{{expires}}。',
    risk: '服务器已断开这些用户，并拒绝其旧凭据。',
    steps:
      '请打开“客户端”，检查这些用户已关闭的连接。\n请用 nsc edit user --expiry 延后过期时间，部署新的凭据并重启客户端。',
    avoid: '不要改为分发其他用户的凭据。',
  },
  authCalloutDown: {
    title: '登录超时，且没有 auth callout 服务在线',
    evidence: '等待约 {{waited}} 后被拒绝的登录次数：{{refused}}。没有客户端订阅 $SYS.REQ.USER.AUTH。',
    risk: '由 auth callout 验证的客户端无法连接或重连。已建立的连接不受影响。',
    steps:
      '请检查 auth callout 服务是否在运行，并查看其日志。\n请启动该服务，并确认它自己的用户可以登录。\n如果没有使用 auth callout，请检查服务器的 CPU 和网络：登录过于缓慢。',
    avoid: '不要重启服务器或踢出客户端：它们将无法再次登录。',
  },
  signInsFailing: {
    title: '{{subject}} 正在拒绝多个用户的登录',
    evidence: '最近一分钟至少拒绝了 {{refused}} 次。用户：{{users}}。地址：{{addresses}}。',
    risk: '如果这些是你的应用，它们将无法连接或重连。如果不是，则可能有人在尝试凭据。',
    steps:
      '请打开“活动”，查看被拒绝的客户端。\n如果是你的客户端，请检查最近对用户、密码或账户 JWT 的更改，以及 auth callout 服务（如有）。\n如果不是，请在防火墙中屏蔽其地址。',
    avoid: '不要重启服务器或踢出客户端：它们可能无法再次登录。',
  },
  signInsRefused: {
    title: '{{user}} 的登录持续被拒绝',
    evidence: '最近 {{window}} 内至少拒绝了 {{refused}} 次。最近一次：{{last}}。地址：{{addresses}}。',
    risk: '某个应用无法连接，或有人在猜测凭据。',
    steps:
      '请确认 auth callout 服务正在运行。登录在约 {{waited}} 后才被拒绝，且没有客户端订阅 $SYS.REQ.USER.AUTH，因此凭据很可能是正确的。\n请打开“活动”，查看客户端的名称和客户端库。\n如果是你的客户端，请为其提供有效的凭据。如果不是，请在防火墙中屏蔽其地址。',
    avoid: '在弄清还有哪些应用使用该用户之前，不要更改其密码。',
  },
  clientPortProbed: {
    title: '到 {{subject}} 的连接持续在未登录时结束',
    evidence: '最近 {{window}} 内至少有 {{refused}} 个连接发送了 CONNECT 以外的内容。地址：{{addresses}}。',
    risk: '没有用户被拒绝，但服务器会把每一次都记录为认证错误。可能的原因：负载均衡器的 HTTP 或 TLS 探测、端口扫描，或客户端使用了错误的端口或 TLS 模式。',
    steps: '请查明这些地址上运行的是什么。\n如果是负载均衡器，请将其探测指向监控端口的 /healthz。',
    avoid: '暂时不要屏蔽这些地址：负载均衡器也承载着你的客户端。',
  },
} as const;
