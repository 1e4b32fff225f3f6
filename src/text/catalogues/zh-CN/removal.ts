export default {
  exactly_other: '永久删除 {{count}} 条消息。',
  atMost_other: '可能永久删除最多 {{count}} 条消息。',
  between: '永久删除 {{atLeast}} 至 {{atMost}} 条消息。',
  likely_other: '按平均大小估算，将永久删除约 {{count}} 条消息，最多 {{atMost}} 条。',
  uncounted: '可能永久删除消息，数量未知。',
  rising: '该数量正在增加，确认时可能更多。',
  why: {
    streamUpdate: '新设置同样适用于已存储的消息。',
    streamRestore: '超过 max_age 或自身 TTL 的消息，恢复后会立即被服务器移除。备份文件中仍保留这些消息。',
    streamCancelMove:
      '在 nats-server 2.15 之前，流的消费者与流分开迁移，因此旧副本可能删除它们仍需要的消息。取消操作会保留该副本并丢弃新副本。请先在流的页面比较它们的消息数。',
    consumerCreate: '此流的保留策略为“兴趣”，且尚无消费者。此后它只保留此消费者需要的消息。',
    consumerUpdate: '此流只把消息保留到消费者处理完为止。采用新设置后，此消费者可能放弃尚未确认的消息。',
    consumerDelete: '此流的保留策略为“兴趣”，因此不会保留其他消费者都不需要的消息。',
    consumerReset: '此流不保留已确认的消息。重置会确认新位置之前的所有消息，包括已达到最大投递次数的消息。',
  },
  upstreams:
    '复制消息即确认该消息，因此服务器可能将其从 {{streams}} 中删除。只有采用 Limits 保留策略的流才保留已确认的消息。',
  needsRight: '此更改会删除消息，因此需要清除消息的权限。',
  positions_other:
    '消费者 {{consumers}} 并未在流的所有服务器上都有副本，因此可能丢失消费位置，进而跳过或重复投递消息。',
  skips_other:
    '消费者 {{consumers}} 如果已迁移到新的服务器，可能从头重新开始。在 nats-server 2.11 上，还可能跳过迁移停滞期间客户端请求过的消息。',
  expires: '消费者的不活跃时间达到其阈值后，服务器会将其连同消费位置一起删除。',
  stored: '已存储的消息。',
} as const;
