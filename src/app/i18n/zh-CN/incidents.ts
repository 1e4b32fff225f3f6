export default {
  several: {
    server_other: '{{count}} 台服务器',
    meta_other: '{{count}} 个元组',
    stream_other: '{{count}} 个流',
    consumer_other: '{{count}} 个消费者',
    account_other: '{{count}} 个账户',
    cluster_other: '{{count}} 个集群',
  },
} as const;
