export default {
  target: '迁移到',
  anyServer: '由元数据组领导者选择',
  serverWithTag: '带标签 {{tag}} 的服务器（{{servers}}）',
  anyWithTag: '带标签 {{tag}} 的服务器',
  spread: {
    open: '均衡副本…',
    title: '均衡副本',
    lead_other: '将迁移 {{count}} 个副本，复制 {{bytes}}。',
    even: '副本已均匀分布。',
    none: '没有能使副本分布更均匀的安全迁移。',
    loads: '流副本数及其大小',
    how: '每次迁移一个副本及其消费者，同步完成后再迁移下一个。新服务器由元数据组领导者选择，因此结果可能有所不同。',
    elections_other: '其中 {{count}} 个是领导者。每次选举时写入会短暂暂停。',
    uneven: '部分服务器的副本仍然较多：标签、可用区或限制排除了较空的服务器，或元数据组领导者不会选择它们。',
    more: '已达到单次运行的上限。完成后请重新规划。',
    unfit_other: '{{count}} 个流不参与：其副本尚未同步。',
    leaders: '领导者不会自动随之均衡。请在“副本分布”中均衡领导者。',
  },
  risk: {
    refused: '此更改可能丢失消息',
    leftOut_other: '{{count}} 个流不参与，因为迁移可能丢失消息',
    anyTool: '缺陷在服务器中，因此用其他工具执行此更改可能丢失消息。此处的命令或文件无法避免该缺陷。',
    newReplica:
      '保留策略为 Interest 时，新副本可能缺少其他副本保有的消息，尤其是在此期间有服务器崩溃时。Conclave 会在事后比较各副本。',
    crashDuringMove:
      '在 nats-server 2.15 之前，若 R1 流所在的服务器在迁移期间崩溃，或新服务器在迁移后一分钟内崩溃，即使磁盘完好，该流也可能丢失全部消息。',
    crashDuringScaling:
      '在这些版本的 nats-server 上，若此流的某台服务器在新副本同步完成前崩溃，即使磁盘完好，此流也可能丢失全部消息，或其消费者丢失位置。',
    crashAfterUpdate:
      '在 nats-server 2.11.0 至 2.12.2 上，若服务器在流发生任何更改后的一分钟内崩溃，重启时可能删除其副本。R1 流会因此消失，R2 流则没有领导者。',
  },
  detour: {
    title: 'Conclave 会在此期间更改流的设置',
    streams_other: '{{count}} 个流将使用临时设置，以便安全迁移',
    how: '在 nats-server 2.15 及更高版本上，保留策略为 Interest 的流的新副本会丢弃消息。因此 Conclave 先将保留策略设为 Limits，完成更改后再改回。在此期间，流也会保留已确认的消息；如果因此写满，它会拒绝新消息。',
    interrupted: '如果 Conclave 中途停止，问题列表会说明还需要做什么。',
    setBack: '恢复临时设置…',
  },
  backup: {
    title: '请先备份此流',
    how: '使用 nats CLI 将备份保存到目录：',
  },
  tagged: '副本只会迁移到带标签 {{tag}} 的服务器。流的放置设置不变。',
  notByName: '无法选择目标：NATS 只能按标签而不能按服务器名称指定目标，而符合条件的服务器无法用标签区分。',
  notByTag: '无法选择目标：2.11 之前的服务器仅对没有放置设置的流接受目标标签。',
} as const;
