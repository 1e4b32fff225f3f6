export default {
  clusterUnreachable: {
    title: 'Conclave 无法连接 {{subject}}',
    evidence: '自 {{last}} 起没有任何服务器响应。已知的服务器：{{servers}}。',
    risk: '可能是所有服务器都已停止，也可能是 Conclave 与它们断开了。在有服务器响应之前，无法发现其他问题。',
    steps:
      '请确认应用是否仍能发布消息，或在另一台机器上运行 nats rtt。\n如果可以，请检查 Conclave 与服务器之间的网络、DNS、代理和证书。\n如果不行，请查看服务器日志，并用原有的名称和数据启动服务器。Conclave 会自动重连。',
    avoid: '在确认服务器已停止之前，不要清空或替换它。',
  },
  conclaveRefused: {
    title: '{{subject}} 拒绝了 Conclave 的凭据',
    evidence: '服务器接受连接，但拒绝登录。轮询最后一次得到响应是在 {{last}}。',
    risk: '在 Conclave 重新登录之前，无法发现其他问题。',
    steps:
      '请在服务器日志中查找认证错误。\n请检查该用户是否已过期、被吊销或更换了密码。如果由 auth callout 验证，请确认其服务正在运行。\n请重新登录，或用有效的凭据重启 Conclave 服务。',
    avoid: '不要重启服务器：仍在连接的客户端也可能被拒绝。',
  },
  accessLost: {
    title: 'Conclave 的用户已失去系统账户的访问权限',
    evidence: '{{user}} 之前能看到整个集群，现在只是普通用户。',
    risk: '只有系统账户才能发现的问题将不再被检测到。',
    steps:
      '请检查服务器的账户、导入或认证回调最近的变更。\n请恢复该用户的权限，然后重新登录或重启 Conclave 服务。\n如果这是有意的变更，请接受此故障。',
    avoid: '不要因为没有其他故障就认为集群健康。',
  },
  apiUnavailable: {
    title: '{{subject}} 的 JetStream API 无法列出流',
    evidence: '连接正常，但 STREAM.LIST 持续失败：{{reason}}',
    risk: '创建和更改流也可能失败。可能的原因：元数据组没有领导者、API 过载，或用户的权限已更改。仍有法定人数的流可以继续接收消息。',
    steps:
      '请以同一用户运行 nats stream ls；如果被拒绝，请检查其权限。\n请用原有的名称和数据启动已宕机的服务器。\n要查看元数据组，请为 Conclave 提供监控端口或系统用户。',
    avoid: '不要重启仍有响应的服务器。',
  },
  conclaveJwtExpiring: {
    title: 'Conclave 自己的凭据即将过期',
    evidence: '其用户 JWT 的过期时间：{{expires}}。',
    risk: '届时服务器会断开 Conclave，任何问题都无法被发现。',
    steps:
      '请用 nsc edit user --expiry 延后过期时间，并生成新的凭据。\n请用新凭据登录，或替换文件并重启 Conclave 服务。',
    avoid: '在 Conclave 拿到新凭据之前，不要吊销该用户。',
  },
  pollsFailing: {
    title: 'Conclave 的部分轮询持续失败',
    evidence: '正在运行但未及时响应 {{requests}} 的服务器：{{servers}}。',
    risk: 'Conclave 显示的这些服务器的数据已过时，可能漏掉它们的问题。',
    steps:
      '请打开“服务器”，检查它们的 CPU 和响应时间。\n如果 Conclave 的用户不在系统账户中，请确认这些请求已导入，且导出时设置了 response_type: stream。\n请检查 Conclave 与集群之间的带宽。',
    avoid: '不要仅因此重启服务器。',
  },
  consumersUnread: {
    title: 'Conclave 未监控全部消费者',
    evidence: '以下账户包含全部消费者的响应过大：{{accounts}}。至少有 {{consumers}} 个未被监控。',
    risk: '如果其中某个消费者停滞或失去领导者，不会有任何提示或告警。',
    steps:
      '如果服务器的 max_pending 低于默认值 64 MiB，请调高它：服务器会把 Conclave 当作慢消费者断开。Conclave 会在 30 分钟内重试。\n否则，请把消费者分散到更多服务器或账户，或删除不再使用的消费者。',
    avoid: '不要因为没有提示就认为这些消费者是健康的。',
  },
  pollsSlowed: {
    title: '{{subject}} 存储每个 API 响应，Conclave 因此限制了轮询',
    evidence:
      '它的主题包含 $JS.EVENT.ADVISORY.API。Conclave 的轮询每分钟最多向其写入 {{perMinute}}，即每天 {{perDay}}。因此流的数据最多延迟约 {{streams}}，消费者的数据最多延迟约 {{consumers}}。',
    risk: '流和消费者的问题会更晚被发现，轮询暂停期间则不会被发现。',
    steps:
      '请把该流的主题收窄到所需的通告，例如用于死信的 $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>。\n或者为 Conclave 提供系统用户，或通过 --monitor 为服务提供监控端口。这两种方式轮询流和消费者时不产生通告。\n或者在该流空间充足时，调高 config.json 中的 pollBudget.storedKibPerMinute。',
    avoid: '该流既没有 max_bytes 也没有 max_age 时，不要调高上限。',
  },
  pollsStored: {
    title: '{{subject}} 存储 Conclave 的 API 请求的响应',
    evidence:
      '它的主题包含 $JS.EVENT.ADVISORY.API。Conclave 的轮询每分钟最多向其写入 {{perMinute}}，即每天 {{perDay}}。',
    paused:
      '它的主题包含 $JS.EVENT.ADVISORY.API，且它或它的账户即将写满。Conclave 已暂停轮询该账户的 API，以免挤掉任何消息。',
    risk: '需要请求该账户 API 的页面会降低刷新频率，轮询暂停期间则不会刷新。',
    steps:
      '请把该流的主题收窄到所需的通告，例如用于死信的 $JS.EVENT.ADVISORY.CONSUMER.MAX_DELIVERIES.>。\n如果它本来就用于记录 API 请求，请为它设置 max_bytes 或 max_age。',
    avoid: '不要把死信和 API 通告保存在同一个流中。',
  },
  subscriptionsLimited: {
    title: '订阅数上限使 Conclave 收不到部分通告',
    evidence: '服务器返回了“maximum subscriptions exceeded”。为给请求留出余量，Conclave 已放弃：{{givenUp}}。',
    risk: '变更要到下一次轮询才会显示，时间线和失败消息列表不完整。订阅数上限低于 4 时，读取对象和备份也可能失败。',
    steps:
      '请允许 Conclave 的用户建立 20 个订阅（系统用户为 30 个）：账户限制中的 max_subscriptions，或账户或用户 JWT 中的 subs。\n请允许它订阅 _INBOX.>，而不只是 _INBOX.*，这样所有请求可共用一个订阅。\n然后重新登录，或重启 Conclave 服务。',
    avoid: '不要因为失败消息列表为空就认为没有消息失败。',
  },
  portsUnread: {
    title: 'Conclave 未读取全部监控端口',
    evidence: '在集群中但未被读取：{{servers}}。',
    risk: '这些服务器及其上的流的状态未知。',
    steps:
      '请在 --monitor 中给出每台服务器的地址，然后重启 Conclave 服务。\n如果已经给出，请查看服务的输出，并检查到这些端口的网络。',
    avoid: '不要重启或移除这些服务器。',
  },
  repliesUnreadable: {
    title: 'Conclave 无法读取部分响应',
    evidence: '请求：{{request}}。服务器：{{servers}}。原因：{{reason}}',
    risk: '这些响应中的数据缺失或已过时，可能漏掉问题。',
    steps: '请确认是否有更新的 Conclave 支持你的服务器版本。\n如果没有，请将此原因连同该版本作为 Conclave 的缺陷报告。',
    avoid: '不要因此更改集群。',
  },
  requestsDenied: {
    title: 'Conclave 的用户无权查看全部信息',
    evidence: '被拒绝，或在登录时没有响应：{{requests}}。',
    risk: '只有通过它们才能看到的问题无法被发现。',
    steps: '请打开“账户访问”，查看该用户的权限。\n请允许或导入这些主题，然后重新登录或重启 Conclave 服务。',
    avoid: '不要把管理员的凭据交给监控大屏。',
  },
  ruleFailed: {
    title: 'Conclave 无法运行全部检查',
    evidence: '出错的规则数：{{rules}}。第一个错误：{{error}}',
    risk: '这些规则负责的问题既不会被报告，也不会被解除。',
    steps: '请将此错误连同服务器版本作为 Conclave 的缺陷报告。\n请重新加载页面，或重启 Conclave 服务。',
    avoid: '不要因此更改集群：问题出在 Conclave。',
  },
  stateUnwritable: {
    title: 'Conclave 服务无法写入状态目录',
    evidence: '其磁盘可能已满或为只读。错误：{{error}}',
    risk: '审计记录无法保存期间，操作会被拒绝。新的登录、退出登录、处置决定和历史记录只保存在内存中。',
    steps:
      '请在 Conclave 服务的输出中找到状态目录。\n请释放其磁盘空间，或使其恢复可写。服务随后会在数秒内保存全部内容。',
    avoid: '除非修复需要，否则不要重启服务：只在内存中的内容会丢失。',
  },
} as const;
