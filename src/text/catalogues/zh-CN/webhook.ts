export default {
  none: '此页面关闭后，发生故障时不会通知任何人。如需通知，请运行 Conclave 服务并配置 webhook（docs/operate/webhook.md）。',
  none_service:
    '没有页面打开时，发生故障不会通知任何人。如需通知，请使用 --webhook-file 启动服务（docs/operate/webhook.md）。',
  unknown: 'Webhook 的状态未知。',
  level: {
    critical: '严重故障和服务器失联会发送到 webhook',
    P2: 'P1 和 P2 故障会发送到 webhook',
  },
  failing: 'Webhook 发送失败，发生故障时不会通知任何人',
  lastSuccess: '上次送达于 {{age}}前',
  noSuccess: '尚未送达任何消息',
  lastFailure: '上次失败于 {{age}}前',
  waiting_other: '{{count}} 条消息等待发送',
  dropped_other: '已丢弃 {{count}} 条消息',
  cause: {
    status: '接收方返回 HTTP {{status}}。',
    redirect: '接收方返回了重定向（HTTP {{status}}），服务不会跟随重定向。',
    timeout: '接收方未及时响应。',
    network: '连接接收方失败（{{code}}）。',
    file: '包含 URL 或授权信息的文件不存在或无效。',
  },
  test: {
    send: '发送测试消息',
    sending: '正在发送…',
    delivered: '接收方已接受测试消息。',
    failed: '测试消息未送达。',
    unknown: '服务未响应，结果未知。',
  },
  acknowledged: '{{person}} 已认领此故障。',
  joined: '新受影响：{{subject}}（新增 {{added}} 个，共 {{total}} 个）。',
  testMessage: {
    title: '来自 Conclave 的测试消息',
    evidence: '此消息由 {{person}} 从概览页发送，与任何故障无关。',
  },
  noSession: {
    title: 'Conclave 无法连接到集群',
    evidence: '尚无登录尝试完成。',
    risk: '整个集群可能已宕机。无法检测其他任何问题。',
    step: '检查客户端能否访问集群。',
  },
} as const;
