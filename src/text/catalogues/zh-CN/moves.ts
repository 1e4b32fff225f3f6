export default {
  target: '迁移到',
  anyServer: '由元数据组领导者选择',
  serverWithTag: '带标签 {{tag}} 的服务器（{{servers}}）',
  anyWithTag: '带标签 {{tag}} 的服务器',
  risk: {
    refused: '此更改可能丢失消息',
    leftOut_other: '{{count}} 个流不参与，因为迁移可能丢失消息',
    anyTool: '缺陷在服务器中，因此用其他工具执行此更改可能丢失消息。此处的命令或文件无法避免该缺陷。',
  },
  obstacle: {
    lead: '保留策略为 Interest 时，此更改期间会有副本暂时没有消费者，因而丢弃消息。Conclave 通常临时改用 Limits 保留策略来避免，但此处无法做到。',
    unchangeable: '已封存的流和服务器创建的流无法更改设置。请先备份，再恢复到所需位置。',
    perSubject: '该流设有按主题的上限，在此期间会拒绝或丢弃消息。请先移除该上限。',
    unwanted:
      '该流可能接收没有持久消费者读取的主题。这些消息会留在流中，并在达到上限时挤掉其他消息。请将其主题缩小到有消费者读取的范围，或移除其消息数和字节数上限。',
    maxMsgs: '该流过于接近其消息数上限。上限需空余一半，并能容纳最多 65,536 条近期消息。请先提高上限。',
    maxBytes: '该流过于接近其字节数上限。上限需空余一半，并能容纳最多 8 MiB 的近期消息。请先提高上限。',
    follower: '此流的追随者可以直接迁移。若要迁移领导者的副本，请先让领导者让位。',
  },
  detour: {
    title: 'Conclave 会在此期间更改流的设置',
    streams_other: '{{count}} 个流将使用临时设置，以便安全迁移',
    how: '保留策略为 Interest 时，此更改期间会有副本暂时没有消费者，因而丢弃消息。因此 Conclave 先将保留策略设为 Limits，完成更改后再改回。在改回之前，流也会保留没有消费者需要的消息；如果因此写满，它会拒绝新消息。',
    interrupted: '如果 Conclave 中途停止，问题列表会说明还需要做什么。',
    setBack: '恢复临时设置…',
  },
  backup: {
    first: 'Conclave 会先备份此流。',
    beforeScalingBack: 'Conclave 会在恢复副本数之前备份此流。',
    needsRight: '此更改需要备份，因此需要读取消息的权限。',
    byHand: '先备份',
    offered: '更改前的备份已保存到浏览器的下载内容中。',
    expired: '服务已不再保留更改前的备份。',
  },
  tagged: '副本只会迁移到带标签 {{tag}} 的服务器。流的放置设置不变。',
  notByName: '无法选择目标：NATS 只能按标签而不能按服务器名称指定目标，而符合条件的服务器无法用标签区分。',
  notByTag: '无法选择目标：2.11 之前的服务器仅对没有放置设置的流接受目标标签。',
} as const;
