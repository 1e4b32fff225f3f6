export default {
  streamFull: {
    title_other: '{{subject}} 已满，正在拒绝消息',
    evidence: '已达上限，且丢弃策略为 New。',
    risk: '发布者会收到错误。',
    steps: '请提高上限，或通过确认、删除、清除消息来释放空间。',
    avoid: '不要清除消费者仍需要的消息。',
  },
  streamStalled: {
    title_other: '{{subject}} 收不到某个上游的消息',
    evidence: '与上游没有联系。',
    risk: '新消息不会被复制。',
    steps: '请确认上游存在、有领导者，且可从此账户读取。',
    avoid: '不要清除任何一方的流。',
  },
  consumerStalled: {
    title: '{{subject}} 已停滞',
    evidence: '待确认数已达上限：{{outstanding}}。未处理：{{unprocessed}}。',
    risk: '不会再投递消息。',
    steps: '请检查其客户端是否正在运行并确认消息。',
    avoid: '不要清除该流。',
  },
  consumerUnbound: {
    title: '{{subject}} 没有订阅者',
    evidence: '未处理：{{unprocessed}}。',
    risk: '不会投递任何消息。',
    steps: '请启动订阅其投递主题的客户端。',
    avoid: '除非其应用已永久下线，否则不要删除它。',
  },
} as const;
