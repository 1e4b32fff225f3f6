export default {
  steps: '步骤',
  unknown: '当前未知：集群连接或服务器无响应。',
  waiting: '正在等待此问题解决。',
  state: {
    done: '已完成',
    open: '下一步',
    busy: '进行中',
    blocked: '受阻',
    locked: '稍后',
    unknown: '未知',
  },
  step: {
    ready: '没有其他问题',
    leaders: '迁出领导者',
    copies: '迁出副本',
    meta: '元组领导者让位',
    stop: '停止服务器',
    start: '启动服务器',
    remove: '从元组中移除',
    whole: '所有副本已同步',
  },
  ready: {
    done: '除 {{server}} 外，没有缺失的对等节点，没有不可用的流，也没有进行中的副本变更。',
  },
  whole: {
    done: '元组的所有对等节点均有响应，每个流的副本齐全且已同步。',
  },
  health: {
    healthy_other: '截至 {{age}}前，{{count}} 台服务器报告健康。',
    unreported_other: '{{servers}} 尚未报告健康状况。',
    none: '尚无服务器报告健康状况。健康检查要求所有服务器均为 2.11.6 或更高版本，且当前用户有权发起请求。',
  },
  leaders: {
    done: '此服务器上没有可由其他对等节点接任的领导者。',
    streams_other: '此服务器是 {{count}} 个流的领导者，可由其他对等节点接任。',
    meta: '此服务器是元组领导者。',
    staying_other:
      '{{count}} 个领导者会保留到服务器停止，因为其流不健康或账户无法访问。在跛脚鸭模式下，服务器会自动移交它们。',
  },
  replicas: {
    done: '此服务器上没有流或消费者的副本。',
    remaining: '剩余',
    moving_other: '{{count}} 个流正在迁移。',
    blocked_other: '{{count}} 个流无法迁移。请添加服务器、更改其放置设置或将其删除。',
    unknown:
      '{{server}} 上的副本未知：可能有些流或账户的放置位置没有任何服务器报告。请重新启动该服务器，或在“元组”页面将其移除，届时会列出可能丢失的内容。',
    stoppedEarly:
      '{{server}} 在迁空完成之前已无响应。要继续，请使用原数据目录重启它。如果它已永久下线，请在“元组”页面将其移除。',
  },
  meta: {
    open: '{{server}} 是元组领导者。它让位后，对等节点会选出新的领导者。',
    done: '元组领导者是另一台服务器。',
  },
  stop: {
    open: '请在 {{server}} 的主机上运行此命令。在跛脚鸭模式下，服务器会移交领导者、排空客户端，然后退出，默认在两分钟内完成。如果进程管理器会立即重启它，请先关闭该行为。',
    command: '在 {{server}} 的主机上运行的命令',
    missedPoll: '{{server}} 已有 {{age}}无响应。再错过一次轮询即视为已停止。',
    stopped: '{{server}} 已有 {{age}}无响应，视为已停止。',
    shutdown: '{{server}} 已于 {{age}}前通告关闭，视为已停止。',
    lameduck:
      '{{server}} 已于 {{age}}前进入跛脚鸭模式，其 JetStream 已关闭。客户端全部断开后进程退出，默认在两分钟内。',
    draining:
      '{{server}} 已于 {{age}}前进入跛脚鸭模式。它会继续响应，并在客户端全部断开后退出，默认在两分钟内。在它恢复之前，请勿停止其他服务器。',
    offline:
      '{{server}} 仍有响应，但对等节点报告其离线，说明它处于跛脚鸭模式。它会在客户端全部断开后退出，默认在两分钟内。在它恢复之前，请勿停止其他服务器。',
    notResponding: '{{server}} 无响应。',
    unavailable_other: '{{count}} 个流的唯一副本在此服务器上，服务器停机期间将不可用：{{streams}}。',
    noWrites_other: '缺少此服务器时，{{count}} 个流将无法写入：{{streams}}。',
  },
  start: {
    open: '请使用相同的服务器名称、配置和数据目录启动 {{server}}。新进程响应后，此步骤即完成。',
    others: '还有其他服务器无响应或处于跛脚鸭模式：{{servers}}。请先恢复它们。',
  },
  remove: {
    open: '{{server}} 仍是元组的对等节点。有响应的对等节点：{{have}}/{{of}}；法定人数：{{need}}。',
    done_other: '元组现有 {{count}} 个对等节点。',
  },
  hindrance: {
    noMetaLeader: '元组没有领导者。',
    noSpareVote: '元组已无容错能力。有响应的对等节点：{{have}}/{{of}}；法定人数：{{need}}。',
    silent_other: '{{servers}} 无响应，或与元组领导者失去联系。',
    leaving_other: '{{servers}} 处于跛脚鸭模式，退出前会继续响应。请等待其恢复。',
    unhealthy_other: '{{servers}} 报告状态不健康。第一条错误：{{reason}}',
    ghosts_other:
      '元组有 {{count}} 个对等节点自 Conclave 连接以来从未响应，且可能持有数据。请重新启动它们；仅在确定永久下线时才移除。',
    stopped_other: '{{count}} 个流已失去法定人数或全部副本：{{streams}}。',
    notWhole_other: '{{count}} 个流没有领导者，或有副本缺失、未同步：{{streams}}。',
    changing_other: '{{count}} 个流正在进行副本变更：{{streams}}。',
    unread_other: '{{count}} 个流的状态未知：{{streams}}。',
  },
  decommission: {
    link: '退役…',
    title: '退役 {{server}}',
    lead: '集群显示上一步已完成后，下一步才会解锁。进度读取自集群，任何人打开此 URL 看到的状态都相同。',
    back: '打开服务器 {{server}}',
    unknownBody:
      '此名称的服务器既无响应，也不在元组中：它已被移除，或从未存在。请勿使用相同的名称和数据目录重启它。如需重新使用这台机器，请使用新的服务器名称和空的数据目录。',
    ended: '{{server}} 已退役',
    endedBody:
      '请勿使用相同的名称和数据目录重启它：若启用了 JetStream，它会在移除约五分钟后重新加入元组，其副本将被清空。如需重新使用这台机器，请使用新的服务器名称和空的数据目录。',
  },
  restart: {
    link: '滚动重启…',
    title: '滚动重启',
    lead: '每次重启一台服务器，待所有副本重新同步后再继续。',
    since: '在 {{time}} 之后启动的服务器（以其自身时钟为准）视为已重启。该时间保存在 URL 中，任何人打开都可以继续。',
    begin: '开始',
    beginBody:
      '服务器需在各自的主机上手动停止和启动；Conclave 只跟踪进度，不发送重启请求。开始之后，服务器的启动时间更新即视为已重启。',
    notReady: '请先解决上述问题。',
    again: '重新开始',
    overall: '重启前后的检查',
    current: '当前服务器：{{server}}',
    servers: '重启顺序',
    state: {
      restarted: '已重启',
      current: '当前',
      down: '无响应',
      waiting: '排队中',
    },
    ended: '所有服务器均已重启',
    endedBody: '领导者不会自动迁回。如果某台服务器上的领导者过多，请进行均衡。',
  },
} as const;
