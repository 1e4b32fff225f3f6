export default {
  metaLeaderless: {
    title: '元组没有领导者',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。',
    risk: '无法创建或更改任何内容。现有的流可继续工作。',
    steps: '若问题持续，请使用原有数据重启缺失的服务器。',
    avoid: '不要移除对等节点。',
  },
  metaNoQuorum: {
    title: '元组已失去法定人数',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。缺失：{{servers}}。',
    risk: '无法创建或更改任何内容。',
    steps: '请使用原有名称和数据重启缺失的对等节点。',
    avoid: '不要移除对等节点或清空磁盘。',
  },
  metaOneShort: {
    title: '元组已无容错能力',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。缺失：{{servers}}。',
    risk: '再发生一次故障，所有管理操作都会停止。',
    steps: '请恢复缺失的对等节点。',
    avoid: '不要重启其他服务器。',
  },
  metaRescue: {
    title: '元组正在未达多数的情况下运行',
    evidence: '{{have}}/{{of}} 可用，需要 {{need}}。',
    risk: '若故障服务器此时恢复，可能出现两个元组。',
    steps: '请在救援后五分钟内移除故障服务器。',
    avoid: '其间不要启动其中任何一台。',
  },
  apiLimitReached: {
    title: '{{subject}} 正在丢弃 JetStream API 请求',
    evidence: '队列已达上限。丢弃的请求数：{{dropped}}。',
    risk: '被丢弃的请求不会得到响应。',
    steps: '请找出请求最多的客户端。',
    avoid: '不要让元组领导者让位：负载会随之转移。',
  },
} as const;
