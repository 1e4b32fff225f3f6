export default {
  title: '集群',
  switch: '切换集群',
  state: { ok: '健康', busy: '调整中', warn: '降级', crit: '严重', unknown: '未知' },
  notConnected: '未连接',
  others: { healthy: '其他集群：健康', unknown: '其他集群：未知' },
  stale: '服务无响应，因此这些集群的状态未知。',
  inPalette: '集群',
  gone: {
    title: '此服务没有集群“{{id}}”',
    body: '服务重启时可能未包含该集群，或为其使用了其他别名。该集群恢复后，此页面会自动继续。',
    action: '查看可用的集群',
  },
} as const;
