export default {
  connecting: '正在连接…',
  notLive: '非实时',
  lastData: '最后的数据：{{time}}',
  drawingFailed: '无法绘制监控大屏。正在重试…',
  otherUser: '要更换用户，请在地址末尾加上 #sign-out。',
  reason: {
    network: '此屏幕没有网络。',
    serviceDown: '无法连接 Conclave 服务。',
    serviceSilent: '服务或网络无响应。',
    unknownCluster: '服务中没有此集群。',
    otherVersion: '服务运行的是另一个版本。',
    worker: '后台工作线程无响应。',
    rejected: '集群拒绝了此大屏的凭据。',
    rejected_service: '集群拒绝了服务的凭据。',
    cluster: '无法连接集群。',
    cluster_service: '服务无法连接集群。',
    noResponses: '所有服务器均无响应。',
  },
  withoutUrl: {
    unreachable: '无法连接到服务器',
    portClosed: '服务器的地址上没有服务在监听',
    unknownHost: '无法解析服务器的主机名',
    timedOut: '服务器未及时响应',
    notClientPort: '服务器的端口不是 NATS 客户端端口',
    tlsNotOffered: '服务器不支持 TLS',
    handshakeFirst: '服务器要求先进行 TLS 握手',
    handshakeNotFirst: '服务器不接受先进行 TLS 握手',
    unknownCa: '服务器的证书不受信任',
    selfSigned: '服务器的证书被视为自签名证书',
    certificateUnfit: '该证书不能用于服务器',
    certificateName: '服务器的证书属于其他名称',
    certificateDates: '服务器的证书当前无效',
    clientCertificateMissing: '服务器要求客户端证书',
    clientCertificateRejected: '服务器拒绝了客户端证书',
  },
  next: {
    retry: '正在重试…',
    reload: '正在加载…',
    address: '请检查地址。',
  },
  denial: {
    revoked: {
      title: '此大屏已被吊销',
      next: '请在控制台中设置新的大屏，并在此处打开其地址。',
    },
    usedAddress: {
      title: '此地址已使用或已过期',
      next: '请在控制台中获取新地址，并在此处打开。',
    },
    notSignedIn: {
      title: '此大屏未登录',
      next: '请在控制台中获取新地址，并在此处打开。',
    },
    person: {
      title: '此浏览器未登录',
      next: '请在控制台中设置大屏，并在此处打开其地址。',
    },
  },
  notice: {
    unknown_other: '未知参数：{{parameters}}',
    invalid_other: '已忽略无效值：{{parameters}}',
    clock: {
      service: {
        ahead: '此屏幕的时钟比服务快 {{amount}}',
        behind: '此屏幕的时钟比服务慢 {{amount}}',
      },
      servers: {
        ahead: '此屏幕的时钟比服务器快 {{amount}}',
        behind: '此屏幕的时钟比服务器慢 {{amount}}',
      },
    },
    unsafe: '在 nats-server {{version}} 上使用观察者不安全，请升级',
    notStored: '重启后需要重新登录',
  },
  offline: {
    unreachable: '此屏幕无法连接 {{host}}。',
    missing: '{{host}} 的此地址上没有大屏。',
  },
  signIn: {
    kept: '观察者的凭据会加密保存在此浏览器中。要删除凭据，请在地址末尾加上 #sign-out。',
    notKept: '通过 HTTP 无法保存凭据。要让大屏自行启动，请使用 HTTPS 或 Conclave 服务。',
    tenant: {
      title: '已退出登录：此用户只能看到自己的账户',
      body: '大屏显示整个集群。请以观察者身份登录，或使用 Conclave 服务并提供监控端口。',
    },
    system: {
      title: '已退出登录：此用户属于系统账户',
      body: '无论其权限如何，能接触此屏幕的人都可以用它更改集群。请以观察者身份登录。',
    },
    unknown: {
      title: '已退出登录：此用户可能属于系统账户',
      body: '服务器未报告其账户或系统账户。观察者需要 ACCOUNTZ 或 VARZ 权限，以及 nats-server 2.10 或更高版本。对于更早的服务器，请使用 Conclave 服务。',
    },
  },
} as const;
