// oxlint-disable max-lines -- one entry for each code of the family
export default {
  streamFull: {
    title_other: '{{subject}} 已满，正在拒绝消息',
    evidence: '{{name}} 已达到 {{limit}}：{{used}} / {{max}}。其丢弃策略为 New。',
    risk: '新消息会被拒绝，发布者不重试就会丢失。存储桶的写入会失败。',
    steps:
      '在流页面查看是否有消费者尚未处理其消息。\n如果服务器和账户还有空间，请在流页面用“编辑”提高 {{limit}}。\n或者释放空间：让消费者恢复工作，或清除不再需要的消息。\n如果它本就应当是满的（例如用作信号量），请选择“这符合预期”。',
    avoid: '除非允许旧消息未读即丢，否则不要改为丢弃旧消息。',
  },
  streamNearlyFull: {
    title_other: '{{subject}} 即将存满',
    evidence: '{{name}} 已达到 {{limit}} 的 {{share}}：{{used}} / {{max}}。',
    risk: '达到上限后，新消息会被拒绝。',
    steps: '在流页面查看是否有消费者尚未处理其消息。\n如果服务器和账户还有空间，请在流页面用“编辑”提高 {{limit}}。',
    avoid: '不要清除消费者仍需要的消息。',
  },
  streamFullSoon: {
    title_other: '{{subject}} 很快会存满并拒绝消息',
    evidence: '按最近的速度，{{name}} 约 {{left}} 后达到 {{limit}}。现已存 {{used}} / {{max}}。',
    risk: '达到上限后，新消息会被拒绝。',
    steps:
      '在流页面查看增长从何时开始，以及消费者是否跟得上。\n如果服务器和账户还有空间，请在流页面用“编辑”提高 {{limit}}。',
    avoid: '不要清除消费者仍需要的消息。',
  },
  streamDropsSoon: {
    title_other: '{{subject}} 很快会丢弃最旧的消息',
    evidence: '按最近的速度，{{name}} 约 {{left}} 后达到 {{limit}}。现已存 {{used}} / {{max}}。',
    risk: '此后每条新消息都会挤掉最旧的消息，无论它是否已被读取。',
    steps: '确认它能保存的历史足够长。\n如果不够，请在流页面用“编辑”提高 {{limit}}。',
    avoid: '除非发布者能处理被拒绝的情况，否则不要把丢弃策略改为 New。',
  },
  workQueueNoConsumer: {
    title_other: '{{subject}} 是没有消费者的工作队列',
    evidence: '{{name}} 至少从 {{since}} 起就没有消费者。其中的消息数：{{messages}}。',
    risk: '没有程序处理其消息。消息会一直保留，直到被限额移除或流存满。',
    steps: '在“活动”中查看其消费者是否被删除，以及由谁删除。\n启动负责创建消费者的应用，或在流页面新建消费者。',
    avoid: '不要清除该流：其消息尚未处理。',
  },
  interestNoConsumer: {
    title_other: '{{subject}} 没有消费者，正在丢弃消息',
    evidence: '{{name}} 的保留策略为 Interest，且没有消费者。自 {{since}} 起丢弃的消息数：{{messages}}。',
    risk: '发布者被告知消息已存储，但消息并未保留。',
    steps:
      '在“活动”中查看其消费者是否被删除，以及由谁删除。\n启动负责创建消费者的应用，或在流页面新建消费者。\n如果仍需要被丢弃的消息，请重新发布。',
    avoid: '不要指望新的消费者能收到已丢弃的消息。',
  },
  messagesUnreachable: {
    title_other: '{{subject}} 存有任何消费者都收不到的消息',
    evidence:
      '{{name}} 中对任何消费者都既非未处理也非待确认的消息：至少 {{messages}} 条。其主题：{{subjects}}。其消费者的过滤器：{{filters}}',
    risk: '它们会一直保留，直到被限额移除或流存满。',
    steps:
      '查看流中最旧消息的主题。\n如果没有过滤器匹配它们，请为这些主题添加消费者。\n如果有，可能是消费者越过它们之后才放宽了过滤器，或它们达到了 max_deliver。请重新发布并删除旧消息。',
    avoid: '不要只放宽过滤器：消费者可能不会回头处理已越过的消息。',
  },
  schedulesDiscarded: {
    title_other: '{{subject}} 在定时消息触发前就将其丢弃',
    evidence:
      '{{name}} 是兴趣流，自 {{since}} 起已丢弃至少 {{messages}} 条消息。没有过滤器匹配的定时消息不会被存储。其消费者的过滤器：{{filters}}',
    risk: '发布者收到了确认，但定时消息永远不会发出。',
    steps:
      '为定时消息的主题添加一个没有客户端读取的消费者，它会保留这些消息直到触发。工作队列或按限额保留的流不需要它。\n请重新发布被丢弃的定时消息。',
    avoid: '不要放宽工作进程的过滤器：它的确认同样会移除定时消息。',
  },
  schedulesAtRisk: {
    title_other: '{{subject}} 无法将定时消息保留到触发',
    evidence: '{{name}} 允许定时消息，但一旦没有消费者需要某条消息就会将其移除。其消费者的过滤器：{{filters}}',
    risk: '被移除的定时消息永远不会触发。',
    steps:
      '让工作进程的过滤器只匹配定时消息的目标主题。\n在兴趣流中，还需为定时消息的主题添加一个没有客户端读取的消费者。',
    avoid: '不要确认定时消息。',
  },
  messagesDiscarded: {
    title_other: '{{subject}} 移除了没有消费者收到的消息',
    evidence:
      '自 {{since}} 起，{{name}} 移除的消息比其消费者处理完的至少多 {{messages}} 条。可能移除它们的设置：{{limit}}。其主题：{{subjects}}。其消费者的过滤器：{{filters}}',
    risk: '发布者收到了确认，但消息可能没有到达任何人。',
    steps:
      '确认其每个主题都有正常工作的消费者。\n限额会移除等待过久的消息，兴趣流会立即丢弃没有过滤器匹配的消息。\n其他可能的原因有清除，或在两次轮询之间出现又消失的消费者。',
    avoid: '不要指望新的消费者能收到已移除的消息。',
  },
  streamConsumerLimit: {
    title_other: '{{subject}} 的消费者数量已接近或达到上限',
    evidence: '{{name}} 有 {{consumers}} 个消费者，其 {{limit}} 为 {{max}}。',
    risk: '达到上限后，客户端无法创建消费者。存储桶的监视会失败。',
    steps: '在流页面查找不再使用的消费者。\n删除它们，或提高 max_consumers（需要 nats-server 2.12.5 或更新版本）。',
    avoid: '如果应用只是暂时停止，不要删除它的持久消费者。',
  },
  ephemeralLeak: {
    title_other: '{{subject}} 正在累积无人使用的临时消费者',
    evidence: '{{name}} 的 {{consumers}} 个消费者中，有 {{idle}} 个是没有客户端的临时消费者。',
    risk: '每个消费者都占用内存并增加元数据组的负担，直到达到消费者上限。',
    steps: '在“活动”中或根据名称找出创建它们的应用。\n让它复用或删除自己的消费者，或设置更短的 inactive_threshold。',
    avoid: '不要一次全部删除：每次删除都是发给元数据组领导者的一个请求。',
  },
  streamStalled: {
    title_other: '{{subject}} 收不到某个上游的消息',
    evidence: '{{name}} 至少从 {{since}} 起就无法正常连接 {{upstream}}。最近的错误：{{error}}',
    uncounted: '{{name}} 至少自 {{since}} 起没有存储任何消息，尽管它与上游保持联系，且消息仍在不断到达：{{upstreams}}',
    inContact:
      '{{name}} 与上游仍有联系，但至少从 {{since}} 起就没有消息到达。至少有 {{waiting}} 条在以下上游等待：{{upstreams}}',
    risk: '读取方收不到来自该上游的新消息。上游在此期间移除的消息将永远不会到达。',
    steps:
      '账户 {{importer}} 没有从 {{exporter}} 导入服务 $JS.FC.>，因此上游一直在等待流量控制的应答。请导出并导入该服务，然后重新加载服务器。\n没有这种拼写的域，但 {{domain}} 中有这个流。请把 external.api 设为 {{api}}。\n确认 {{upstream}} 存在且有领导者。\n如果它在其他账户或域中，请检查叶子节点连接，以及其 API、投递和流量控制主题的导出和导入。更改后请重新加载服务器。\n下一次重试可能要等两分钟。若要立即重新建立连接，请让 {{name}} 的领导者让位。它会从中断处继续。',
    avoid: '不要清除任何一方的流。不要把上游重建为空流：序列号将不再匹配。',
  },
  upstreamMissing: {
    title_other: '{{subject}} 读取的流不存在',
    evidence: '{{name}} 的上游是 {{upstream}}，但其账户中没有这个名称的流。',
    elsewhere: '{{name}} 在自己的域中查找 {{upstream}}，但该流位于域 {{domain}}。',
    risk: '读取方收不到来自该上游的新消息。上游的消息可能只剩下它保存的这些。',
    steps:
      '把该上游的 external.api 设为 {{api}}。镜像无法编辑，请用该设置新建一个。\n在“活动”中查看 {{upstream}} 是否被删除，以及由谁删除。\n如果它应当存在，请从备份恢复。\n否则请把它从 {{name}} 的配置中移除。',
    avoid: '不要把已删除的上游重建为空流：序列号将不再匹配。',
  },
  upstreamSkipped: {
    title_other: '{{subject}} 丢失了上游的消息',
    evidence:
      '在 {{since}} 到 {{last}} 之间，至少有 {{messages}} 条消息在 {{name}} 复制之前就被移除。上游：{{upstreams}}。可能移除它们的设置：{{limit}}',
    risk: '这些消息永远不会到达 {{name}}，上游也不再保存它们。',
    steps:
      '在流的页面上确认它已恢复复制。\n如果需要这些消息，请重新发布。\n提高上游的 {{limit}}，使其在预期的最长中断期间都能保留消息。\n在 nats-server 2.14 之前，兴趣流和工作队列不会为镜像或源保留消息。请升级两端，或让上游使用 Limits 保留策略。\n在“活动”中查看上游是否被清除，以及由谁清除。',
    avoid: '不要重建 {{name}}：它可能保存着上游已没有的消息。',
  },
  upstreamMayBeSkipped: {
    title_other: '{{subject}} 可能丢失了上游的消息',
    evidence:
      '在连接中断前后，{{limit}} 移除了最多 {{messages}} 条无法确认 {{name}} 已收到的消息。服务器的数据无法表明其中复制了多少。上游：{{upstreams}}',
    risk: '未复制的消息永远不会到达。',
    steps:
      '把 {{name}} 中 {{since}} 前后的消息与已发布的消息进行比较。来自源的消息在消息头 Nats-Stream-Source 中带有上游序列号。\n提高上游的 {{limit}}，使其在预期的最长中断期间都能保留消息。',
    avoid: '不要重建 {{name}}：它可能保存着上游已没有的消息。',
  },
  upstreamDropsSoon: {
    title_other: '{{subject}} 即将丢失上游的消息',
    evidence:
      '{{name}} 没有从 {{upstream}} 复制消息。按最近已知的速率，那里约有 {{waiting}} 条消息在等待。其 {{limit}} 还能保留它们 {{left}}。',
    overdue: '{{name}} 没有从 {{upstream}} 复制消息。按最近已知的速率，其 {{limit}} 已在移除尚未复制的消息。',
    risk: '连接恢复之前被上游移除的消息永远不会到达。',
    steps:
      '恢复连接。“拓扑”会显示哪个站点已断开，以及那里有多少消息在等待。\n如果能访问上游所在的站点，可在那里争取时间：提高其限额，或为兴趣流添加一个持久消费者。',
    avoid: '不要清除或重建上游。',
  },
  upstreamDoubled: {
    title_other: '{{subject}} 似乎把消息存储了两次',
    evidence:
      '{{name}} 监听的主题也会从 {{upstream}} 获得，且它存储的消息多于源投递的消息。这最迟从 {{since}} 开始。重复存储的消息：最多 {{messages}} 条。这些主题：{{subjects}}',
    risk: '其消费者会把这些消息处理两次。连接中断期间发布的消息只会到达一次。',
    steps:
      '检查是否有成对的相同消息，其中一条带有消息头 Nats-Stream-Source。\n从 {{name}} 中移除这些主题，或在叶子节点连接上用 deny_exports 拒绝它们。\n如果它们已被拒绝，且 {{name}} 在这些主题上有自己的发布者，请选择“这符合预期”。',
    avoid: '不要移除该源：只有它会投递中断期间发布的消息。',
  },
  upstreamRepeated: {
    title_other: '{{subject}} 多次复制了相同的消息',
    evidence:
      '{{name}} 存储的消息多于它可能从 {{upstreams}} 读取的消息。首次发现于 {{since}}，最近一次是 {{last}}。再次存储的消息：至少 {{messages}} 条。',
    risk: '其消费者会再次处理这些消息。不会因此缺少消息。',
    steps:
      '读取 {{name}} 在这些时间存储的消息。消息头 Nats-Stream-Source 含有上游中的序列号，它在源重新开始的位置会回退。\n对于每条看似重复的消息，请找到它较早的副本并比较两者。只有两者相同且消费者尚未处理时，才删除较晚的那条。\n若要让服务器丢弃此类消息，请在发布时带上 Nats-Msg-Id，并为 {{name}} 设置长于中断时间的 duplicate_window。',
    avoid: '不要重新创建该源或该流：它会复制上游仍保留的全部消息。',
  },
  twoOrigins: {
    title_other: '{{subject}} 与其原先的源头流都在接受写入',
    evidence: '{{name}} 在一次故障转移中接替了 {{origin}}。该流已恢复，并且仍在监听 {{subjects}}。',
    risk: '一条消息可能同时存入两个流并被处理两次，也可能只存入原先的源头流，而 {{name}} 的消费者永远收不到它。',
    steps:
      '对发布者关闭原先的源头流，并找回只有它保存的消息。Conclave 可以完成这两步，还可以让它重新成为镜像。\n把仍在使用原先源头流的应用迁到 {{name}}。',
    avoid: '在找回消息之前，不要删除或清除原先的源头流。',
  },
  runStopped: {
    title_other: '{{subject}} 的转换或故障转移已停止，应用正在等待',
    evidence: '此次运行停止时，{{name}} 已对发布者关闭，或其消费者处于暂停状态。',
    risk: '发布者可能被拒绝，消费者收不到任何消息。',
    steps:
      '从该流的页面打开此次运行，并排除它指出的原因。\nConclave 每隔几秒会重试一次。如果运行仍然停止，请继续或撤回它。',
    avoid: '不要删除此次运行涉及的任何一个流：它可能保存着另一个流缺少的消息。',
  },
  streamLagging: {
    title_other: '{{subject}} 滞后于某个上游',
    evidence: '{{name}} 没有追上 {{upstream}}，滞后 {{lag}} 条消息。',
    risk: '读取方得到的是旧数据。如果上游丢失，这些消息也会丢失。',
    steps: '在“拓扑”中检查两个流所在服务器之间的连接，以及这些服务器的负载。\n确保上游的限额能把消息保留到复制完成。',
    avoid: '滞后期间不要把应用切换到该流。',
  },
  upstreamRecreated: {
    title_other: '{{subject}} 与上游不再匹配',
    evidence:
      '在 {{name}} 读到序列号 {{position}} 之后，{{upstream}} 被重建或丢失了消息。它现在的最后序列号是 {{last}}。',
    risk: '上游序列号不超过 {{position}} 的新消息会被跳过，且不报错。旧消息可能只存在于 {{name}} 中。',
    steps:
      '备份 {{name}}。\n在“活动”中查看 {{upstream}} 发生了什么，并决定保留哪一份历史。\n如要跟随新的上游，请用另一个名称再建一个镜像，并把读取方迁过去。{{name}} 保留旧的历史。\n编辑 {{name}}：移除这个源，再用一个此前未用过、但匹配相同消息的过滤器重新添加。这样它会读取新的上游仍保存的全部消息，并保留自己已有的消息。序列号 {{position}} 之后已复制的消息会再次到达。如果 {{upstream}} 使用兴趣保留策略，请先停止它的发布者，因为它不会为已移除的源保留任何消息。',
    avoid: '不要删除或清除 {{name}}：旧消息（包括其他上游的消息）可能只存在于其中。',
  },
  streamThreshold: {
    title_other: '{{subject}} 越过了监控阈值',
    evidence: '{{name}} 的当前值为 {{actual}}，而 {{setting}} 设为 {{limit}}。',
    risk: '该流不处于其所有者预期的状态。',
    steps:
      '在流页面检查其消息、主题和源。\n如果阈值不合适，请修改其元数据中的 io.nats.monitor.{{setting}}，或本安装的阈值。',
    avoid: '弄清设置原因之前不要修改阈值。',
  },
  replicasRemoved: {
    title_other: '{{subject}} 被缩减为一个副本',
    evidence: '客户端 {{client}} 于 {{since}} 更新了 {{name}}。已更改：{{fields}}。',
    polled: '{{name}} 于 {{since}} 失去了其他副本。此 Conclave 没有发出该请求，也不知道是谁发出的。',
    risk: '其消息现在只在一台服务器上，会随该服务器的磁盘一起丢失。同一次更新还可能移除了它的限制。',
    steps:
      '在“活动”中打开该条目，查看更改的内容。\n如果某个应用在启动时声明该流，请为其提供完整的配置。更新会重置所有未给出的字段。\n恢复副本，并用“编辑”恢复其他被重置的设置。\n如果一个副本已经足够，请选择“这符合预期”。',
    avoid: '在副本恢复之前，不要重启或移除其服务器。',
  },
  consumerStalled: {
    title_other: '{{subject}} 已停滞',
    evidence:
      '{{name}} 至少 {{still}} 没有收到确认。待确认：{{outstanding}} / {{max}}。重新投递：{{redelivered}}。未处理：{{unprocessed}}。',
    risk: '除非正在执行长任务或按计划等待重试，否则其消息没有得到处理。重新投递可能让它看起来很忙。',
    steps:
      '从未收到任何确认。请检查其客户端的用户是否有权发布到 $JS.ACK.>，以及导入方账户是否导入了该主题。\n确认其客户端正在运行，并在日志中查找错误。\n查看确认下限之后的那条消息。如果客户端正是在它上面失败，请修复客户端，或让其终止该消息。\n如果处理时间超过 ack_wait，请在消费者页面用“编辑”调高它，或让客户端发送“处理中”确认。\n如果客户端确实发送了确认，请让消费者的领导者让位。\n若没有客户端能处理该消息，则采取最后手段：保存它，然后将其从流中删除。此后所有消费者都无法再读到它。',
    avoid: '不要清除该流或重建消费者。提高 max_ack_pending 只会推迟停滞。',
  },
  consumerUnbound: {
    title_other: '{{subject}} 没有订阅者',
    evidence:
      '{{name}} 推送到 {{deliverSubject}}，但找不到可用的订阅。未处理：{{unprocessed}}。已超过 ack_wait 且没有客户端在等待：{{unheld}}。',
    risk: '不会投递任何消息。',
    steps:
      '在“客户端”中查看其应用是否已连接。\n如果没有，请启动它。\n如果已连接，其队列组可能与消费者的 deliver_group（{{deliverGroup}}）不同：两者必须相同，或都不设置。也可能是其用户无权订阅 {{deliverSubject}}。',
    avoid: '除非其应用已永久下线，否则不要删除该消费者。',
  },
  consumerNoPulls: {
    title_other: '{{subject}} 没有投递消息，也没有等待中的拉取',
    evidence:
      '{{name}} 至少 {{still}} 没有投递任何消息。未处理：{{unprocessed}}。已超过 ack_wait 且没有客户端在等待：{{unheld}}。',
    risk: '其消息没有得到处理。',
    steps:
      '在“客户端”中查看其应用是否已连接；如果没有，请启动它。\n如果已连接，其拉取可能被拒绝：请在其日志中查找状态 409 或 400。下一条消息可能大于拉取的 max_bytes，拉取也可能超过 max_batch 或 max_expires，或缺少优先级组。\n如果它本就只是偶尔运行，请在消费者的元数据中设置 io.nats.monitor.no-pulls-after，例如 25h。',
    avoid: '除非其应用已永久下线，否则不要删除该消费者。',
  },
  consumerNotDelivering: {
    title_other: '{{subject}} 没有向等待中的客户端投递消息',
    evidence:
      '虽然有客户端，{{name}} 却至少 {{still}} 没有投递任何消息。未处理：{{unprocessed}}。待确认：{{outstanding}} / {{max}}。',
    risk: '其消息没有得到处理。',
    steps:
      '其优先级策略为 overflow，等待中的拉取请求所要求的 min_pending 或 min_ack_pending 可能尚未达到。请启动一个不带这些条件的工作进程。\n检查其客户端。它可能已卡死，或没有响应流量控制请求。\n查看是否固定了另一个客户端，或 rate_limit_bps 是否过低。\n否则请让消费者的领导者退位。这也会纠正错误的未处理消息数。',
    avoid: '不要删除并重建该消费者：它会丢失当前位置。',
  },
  consumerPaused: {
    title_other: '{{subject}} 已暂停很长时间',
    evidence: '{{name}} 暂停至 {{until}}。未处理：{{unprocessed}}。',
    risk: '在此之前不会投递消息，而流的限额可能先移除消息。',
    steps: '在“活动”中查看是谁暂停了它。\n如果暂停的原因已不存在，请在消费者页面恢复它。',
    avoid: '其应用仍在维护时不要恢复它。',
  },
  ackFloorStuck: {
    title_other: '{{subject}} 有一直未被确认的消息',
    evidence:
      '{{name}} 的确认下限停在序列号 {{floor}} 已至少 {{still}}。待确认：{{outstanding}}。重新投递：{{redelivered}}。',
    risk: '该消息没有得到处理。此类消息达到 max_ack_pending 时，消费者就会停滞。',
    steps:
      '查看该消费者在序列号 {{floor}} 之后的第一条消息，并在客户端日志中查找它。\n修复客户端，或让它终止无法处理的消息。\n设置 max_deliver，使此类消息不再重复投递。',
    avoid: '不要把消费者重置到该消息之后：这会同时跳过其他消息。',
  },
  consumerBehind: {
    title_other: '{{subject}} 越来越落后',
    evidence:
      '{{name}} 的积压在 {{during}} 内增加了 {{growth}}，最近每分钟增加 {{perMinute}}。未处理：{{unprocessed}}。待确认：{{outstanding}} / {{max}}。',
    risk: '消息处理得越来越晚，流的限额可能先把它们移除。',
    steps:
      '在消费者页面查看是它变慢了，还是到达的消息变多了。\n如果待确认数已达上限，请提高 max_ack_pending。\n否则请运行更多客户端，或找出它们变慢的原因。',
    avoid: '不要清除该流或降低其限额。',
  },
  consumerRedelivering: {
    title_other: '{{subject}} 不断重新投递消息',
    evidence: '{{name}} 不断重复投递消息。重新投递：{{redelivered}}。待确认：{{outstanding}}。',
    counted:
      '自 {{since}} 起，{{name}} 对至多 {{messages}} 条消息投递了 {{deliveries}} 次。其 ack_wait 为 {{ackWait}}。',
    risk: '工作被重复执行，或一再失败。流的限制可能在消息被确认之前将其删除。',
    steps: '在其客户端的日志中查找错误和超时。\n如果处理时间超过 ack_wait，请调高它，或让客户端每次拉取更少的消息。',
    avoid: '不要调低 ack_wait。',
  },
  consumerMaxWaiting: {
    title_other: '{{subject}} 等待中的拉取过多',
    evidence:
      '{{name}} 有 {{waiting}} 个等待中的拉取，其 max_waiting 为 {{maxWaiting}}。未处理：{{unprocessed}}。待确认：{{outstanding}} / {{max}}。',
    risk: '达到上限后，更多的拉取会被拒绝。',
    steps: '检查待确认数是否已达上限，这会让拉取等待。\n提高 max_ack_pending，或让客户端同时发送更少的拉取。',
    avoid: '不要尝试修改 max_waiting：它在创建消费者时就已固定。',
  },
  consumerExpiring: {
    title_other: '{{subject}} 的消息即将因 max_age 而丢失',
    evidence:
      '{{name}} 尚未处理的最旧消息已存在至少 {{age}}，而流的 max_age 为 {{maxAge}}。未处理或未确认：{{unread}}。',
    risk: '到期后，消息未经处理就会被移除，且无法恢复。',
    steps:
      '确认消费者的客户端正在运行。\n如果还有空间，请在流页面用“编辑”提高 max_age 以争取时间。\n让消费者恢复工作，或运行更多客户端。',
    avoid: '不要删除并重建该消费者：它会丢失当前位置。',
  },
  consumerOverrun: {
    title_other: '{{subject}} 的消息即将因流的限额而丢失',
    evidence: '{{name}} 尚未处理的消息已占流的 {{limit}}（{{max}}）的 {{share}}。未处理或未确认：{{unread}}。',
    risk: '达到上限后，每条新消息都会挤掉一条未处理的消息，且无法恢复。',
    steps:
      '确认消费者的客户端正在运行。\n如果还有空间，请在流页面用“编辑”提高 {{limit}} 以争取时间。\n让消费者恢复工作，或运行更多客户端。',
    avoid: '不要删除并重建该消费者：它会丢失当前位置。',
  },
  provenLoss: {
    title_other: '{{subject}} 的消息已因流的限额而丢失',
    evidence:
      '在 {{name}} 处理之前被移除的消息：自 {{since}} 起至少 {{lost}} 条，最近一次不晚于 {{last}}。可能移除它们的限额是 {{limit}}。仍未处理或未确认：{{unread}}。',
    risk: '它们无法从流中恢复。只要消费者仍落后这么多，就会继续丢失。',
    steps:
      '确认消费者的客户端正在运行。\n如果还有空间，请在流页面用“编辑”提高 {{limit}} 以停止丢失。\n让消费者恢复工作，或运行更多客户端。\n如果需要丢失的消息，请重新发布。',
    avoid: '不要删除并重建该消费者：它会丢失当前位置。',
  },
  consumerMissed: {
    title_other: '{{subject}} 错过了被移除的消息',
    evidence:
      '在 {{name}} 处理之前被移除的消息：自 {{since}} 起至少 {{lost}} 条，最近一次不晚于 {{last}}。可能移除它们的流设置：{{limit}}',
    risk: '消费者永远收不到它们。这可能是有意的，例如新值取代旧值。',
    steps:
      '在“活动”中查看流是否被清除，或消息是否被删除。\n其他可能的原因有消息的 TTL、汇总，或同一主题上更新的消息。\n如果消费者需要每一条消息，请更改该设置，或运行更多客户端。',
    avoid: '不要重置消费者：这些消息已不在流中。',
  },
  consumerAhead: {
    title_other: '{{subject}} 超前于其流，正在跳过消息',
    evidence: '{{name}} 已投递到序号 {{position}}，但其流只到 {{last}}。',
    risk: '序号不超过 {{position}} 的新消息永远不会被投递，且不会报错。流可能丢失了最新的消息，例如因为断电或恢复。',
    steps:
      '在流的消息中，找到流回退之后发布的第一条。\n在消费者页面将其重置到该序号（需要 nats-server 2.14 或更新版本），或以该起始序号重新创建。\n如果需要流丢失的消息，请重新发布。',
    avoid: '不要等待流追上：在那之前的消息仍会被跳过。',
  },
  consumerMaxDeliver: {
    title_other: '{{subject}} 有消息达到了 max_deliver',
    evidence:
      '{{name}} 最近的失败消息：至少 {{failed}} 条，最后一条在 {{last}}。其 max_deliver 为 {{deliveries}}。最近已知的序列号：{{sequences}}',
    risk: '这些消息未被确认，也不会再投递。',
    steps:
      '查看失败消息。如果 Conclave 能收到该账户的通告，就会列出它们。\n在客户端日志中查找失败原因。\n修复之后，在该列表中重新发送这些消息，或忽略它们。',
    avoid: '不要清除该流：失败消息可能还在其中。',
  },
  consumerThreshold: {
    title_other: '{{subject}} 越过了监控阈值',
    evidence: '{{name}} 的当前值为 {{actual}}，而 {{setting}} 设为 {{limit}}。',
    risk: '该消费者没有按其所有者的预期工作。',
    steps:
      '查看消费者页面，并确认其客户端正在运行。\n如果阈值不合适，请修改它或其流的元数据中的 io.nats.monitor.{{setting}}，或本安装的阈值。',
    avoid: '弄清设置原因之前不要修改阈值。',
  },
  consumerUnpinned: {
    title_other: '{{subject}} 没有固定的客户端',
    evidence: '元数据 io.nats.monitor.pinned 要求 {{name}} 的每个优先级组都有固定的客户端。已固定的组：{{pinned}}。',
    risk: '可能没有客户端在处理其消息。',
    steps: '确认其优先级策略为 pinned_client。\n确认其客户端正在运行，并在拉取时指定了组。客户端收到消息时才会被固定。',
    avoid: '不要删除并重建该消费者：它会丢失当前位置。',
  },
  streamNoLimit: {
    title_other: '{{subject}} 没有限额',
    evidence: '{{name}} 没有设置 max_bytes、max_msgs 或 max_age。',
    risk: '它可能一直增长到账户或服务器存满，从而使其他流也停止。',
    steps: '确定需要保留多少历史。\n在流页面用“编辑”设置 max_bytes 或 max_age。',
    avoid: '除非允许立即移除这些消息，否则不要把限额设得低于当前的大小或时长。',
  },
  streamSingleReplica: {
    title_other: '{{subject}} 只有一个副本',
    evidence: '{{name}} 是 R1，但其集群中有三台服务器符合其放置要求。',
    risk: '其服务器不可用时它也不可用，并会随该服务器的存储一起丢失。',
    steps: '确定它是否必须经受住一台服务器的丢失。\n如果是，请在流页面把副本数提高到 3。这需要三倍的存储。',
    avoid: '不要选择 2 个副本：任何一台服务器故障都会使流停止。',
  },
  streamSealed: {
    title_other: '{{subject}} 已封存但仍有主题',
    evidence: '{{name}} 会拒绝发布到 {{subjects}} 的每条消息。',
    risk: '仍向这些主题发布的客户端会收到错误，其他流也无法使用这些主题。',
    steps: '确认没有应用仍在向这些主题发布。\n如果有，请为它创建使用其他主题的新流。',
    avoid: '备份之前不要为了释放主题而删除该流。',
  },
  bucketHistory: {
    title_other: '{{subject}} 保留历史但没有大小限额',
    evidence: '{{name}} 为每个键保留 {{history}} 个修订版本，已存 {{size}}，且没有 max_bytes。',
    risk: '每增加一个键，它就增长该值大小的数倍。',
    steps: '确认应用是否会读取较早的修订版本。\n减少历史数量，或设置 TTL 或 max_bytes。',
    avoid: '不要把 max_bytes 设得接近当前大小：存满的存储桶会拒绝写入。',
  },
  streamManyDeletes: {
    title_other: '{{subject}} 有大量内部删除',
    evidence: '{{name}} 的第一条和最后一条消息之间有 {{amount}} 个已删除的序列号。消息数：{{messages}}。',
    risk: '记录它们会占用内存，并拖慢重启和副本的追赶。',
    steps: '查看最旧的消息：少数一直保留的消息会撑开整个范围。\n移除或重写这些消息，或设置 max_age。',
    avoid: '不要清除存储桶中最旧的消息：它们可能是当前值。',
  },
  streamManySubjects: {
    title_other: '{{subject}} 的主题非常多',
    evidence: '{{name}} 有 {{amount}} 个主题。',
    risk: '每个副本都在内存中保存它们的索引。重启和带过滤的消费者会变慢。',
    steps: '检查主题中是否含有消费者并不用来过滤的 ID。\n把该 ID 移到消息头中，或设置 max_age。',
    avoid: '消费者仍需要旧消息时不要降低限额。',
  },
  streamManyConsumers: {
    title_other: '{{subject}} 的消费者非常多',
    evidence: '{{name}} 有 {{amount}} 个消费者。',
    risk: '它们会拖慢发布和重启。从 nats-server 2.15 起，除非另设限额，一个流最多有 1,000 个消费者。',
    steps: '在流页面查找不再使用的消费者。\n让客户端共用消费者，或使用 republish 或 direct get。',
    avoid: '如果应用只是暂时停止，不要删除它的持久消费者。',
  },
  consumerSingleReplica: {
    title_other: '{{subject}} 在多副本的流上只有一个副本',
    evidence: '{{name}} 是持久消费者，且 num_replicas 设为 1。',
    risk: '其服务器停止时它也会停止，并会随该服务器一起丢失位置。',
    steps: '确定其应用能否等待服务器恢复，或从头开始。\n如果不能，请在消费者页面用“编辑”把副本数设为与流相同。',
    avoid: '不要删除并重建该消费者：它会丢失当前位置。',
  },
  consumerManyFilters: {
    title_other: '{{subject}} 的过滤主题非常多',
    evidence: '{{name}} 有 {{amount}} 个过滤主题。',
    risk: '过滤主题越多，服务器查找下一条消息的开销越大。',
    steps: '检查能否用少数通配符选中相同的主题。\n如果可以，请在消费者页面用“编辑”替换过滤主题。',
    avoid: '除非客户端能忽略其他消息，否则不要放宽过滤。',
  },
} as const;
