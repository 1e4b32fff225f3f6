export default {
  title: '获取更多访问权限',
  now: {
    account: 'Conclave 目前只能看到一个账户：它的流、消费者、存储桶和消息。',
    monitoring: 'Conclave 通过监控端口查看集群，只能在已登录的账户中执行操作。',
  },
  setup: '服务器使用',
  choose: '请选择服务器使用的方式，以查看相应配置。',
  system: {
    title: '系统用户',
    adds: {
      account: '除监控端口提供的全部内容外，还增加服务器事件和集群操作：元数据组领导者让位、迁空和移除服务器。',
      monitoring: '增加服务器事件和集群操作：元数据组领导者让位、迁空和移除服务器。',
    },
    hash: '将每处 $2a$11$... 替换为该用户的密码，或“nats server passwd”生成的哈希。替换之前，该用户用任何密码都无法登录。',
    usePassword: '以 conclave 用户登录。如需继续管理流，再在此页面登录其所属账户。',
    usePassword_service: '用 --user conclave --password-file FILE 启动服务。如需继续管理流，再在此页面登录其所属账户。',
    useCreds: '用 conclave.creds 登录。如需继续管理流，再在此页面登录其所属账户。',
    useCreds_service: '用 --creds conclave.creds 启动服务。如需继续管理流，再在此页面登录其所属账户。',
  },
  setups: {
    open: {
      name: '无认证',
      warning: '仅适用于服务器不要求、客户端也不发送凭据的情况',
      why: '只要文件中没有 authorization 配置块，匿名客户端就仍可连接。此前被服务器忽略的凭据将被拒绝。',
      change: '将以下内容添加到每台服务器的配置中：',
    },
    user: {
      name: '单个用户',
      warning: '请先升级低于 2.10.2 的服务器',
      why: '使用此配置时，旧版本可能允许匿名客户端连接。新版本只接受列出的用户。',
      change: '在每台服务器上，将用户及其现有密码移入 users 列表，并添加 accounts。如果已有该列表，只需添加 accounts：',
    },
    token: {
      name: '令牌',
      warning: '只发送令牌的客户端将无法连接',
      why: '服务器不能同时配置令牌和系统用户。如果无法修改客户端，请使用监控端口。请先升级低于 2.10.2 的服务器，否则它们可能允许匿名客户端连接。',
      change: '先让每个客户端在发送令牌的同时发送下面的用户名和一个新密码，再替换每台服务器的 authorization 配置块：',
    },
    accounts: {
      name: '账户',
      warning: '不要添加第二个 accounts 配置块',
      why: '它会取代第一个配置块，并断开其中用户的连接。',
      change:
        '将以下内容添加到每台服务器的 accounts 配置块内。如果已有 $SYS，或 system_account 指定了其他账户，只需将该用户添加到那个账户：',
    },
    operator: {
      name: 'Operator 模式',
      warning: '需要系统账户的密钥',
      why: '如果使用托管账户，只有服务商持有该密钥。',
      change: '在 nsc 持有密钥的机器上运行：',
    },
    helm: {
      name: 'Helm values',
      warning: '请检查 values 中的 authorization 和 system_account',
      why: '如果设置了其中任一项，或使用 Operator 模式，请改用对应的方式，并将其配置写在 config.merge 下。无认证时，客户端不得发送凭据。',
      change: '将以下内容添加到官方 nats chart 的 values 中：',
    },
  },
  apply: {
    reload:
      '如果所有设置都在配置文件中，重新加载即可：逐台向服务器发送 SIGHUP。流会保留，2.10 及以上版本的客户端保持连接。如果日志显示重新加载失败，请撤销更改，否则服务器可能无法再次启动。',
    flags:
      '用命令行参数配置的服务器需要逐台重启：将配置写入 --config 指定的文件（没有该参数则添加），并去掉 --user、--pass 和 --auth。单副本的内存流会丢失消息；只有存储目录位于卷上，新容器才会保留流。',
    operator: '服务器无需推送、重新加载或重启。',
    helm: '使用当前的 chart 版本运行 helm upgrade。chart 默认会让服务器重新加载，无需重启：客户端保持连接，流会保留。',
  },
  ports: {
    title: '监控端口',
    adds: '增加服务器、元数据组、各副本自身的位置、拓扑、客户端、集群问题和监控大屏。',
    warning: '该端口没有认证',
    why: '任何能访问它的人都能看到所有账户的流和客户端。请仅在私有网络中开放。',
    enable:
      '如果尚未开启，请添加以下配置或参数 --http_port 8222，然后逐台重启服务器。仅重新加载不会生效。单副本的内存流会丢失消息。',
    helm: 'chart 默认开启该端口。它的 Headless Service 代表所有服务器。',
    use: '只有服务模式能读取这些端口。请用服务器的地址运行服务：',
    use_service: '将服务器的地址添加到服务的启动命令中：',
    command: '服务的启动命令',
  },
};
