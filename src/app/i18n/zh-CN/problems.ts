export default {
  connect: {
    invalidUrl: {
      title: '这不是 NATS WebSocket URL',
      why: 'URL 必须以 ws:// 或 wss:// 开头，且不含用户名或密码，例如 wss://nats.example.com:443。',
      next: '请更正 URL。应使用 websocket 配置块中的端口，而不是 4222。',
    },
    mixedContent: {
      title: '浏览器阻止了此页面的未加密连接',
      why: '此页面通过 HTTPS 加载，因此浏览器不允许 ws://。',
      next: '请使用 wss://，这需要在 websocket 配置块中配置证书。',
    },
    blockedByPolicy: {
      title: '此控制台不允许连接到该地址',
      why: '该地址不在此页面内容安全策略的 connect-src 中。',
      next: '请将该地址添加到此部署的 config.json（Web 服务器据此生成策略），然后重新加载页面。',
    },
    unreachable: {
      title: '无法连接到 {{url}}',
      why: '浏览器不会报告原因。常见原因：服务器配置中没有 websocket 配置块、端口错误、防火墙拦截、证书不受信任，或服务器不允许此页面的来源。',
      next: '请检查主机和端口。对于 wss://，可在新标签页中用 https:// 打开同一地址以检查证书。另请在服务器配置中允许此页面：',
    },
    wrongPassword: {
      title: '认证失败',
      why: '用户名、密码、令牌或密钥不正确，或该用户无权使用 WebSocket 连接（allowed_connection_types）。',
      next: '请检查凭据。系统账户的用户定义如下：',
    },
    badCredentials: {
      title: '无法解析凭据',
      why: '凭据文件应包含 JWT 块和种子块。用户种子以 SU 开头。',
      next: '请原样粘贴 nsc 或 nk 生成的完整文件。',
    },
    expiredCredentials: {
      title: '凭据已过期',
      why: '用户 JWT 已超过有效期。',
      next: '请重新签发，例如：',
    },
    notSystemAccount: {
      title: '此用户不属于系统账户',
      why: '连接正常，但服务器只响应系统账户的监控请求，或已导入这些监控服务的账户的请求。',
      next: '请以系统账户的用户登录：',
    },
    permissionsMissing: {
      title: '此用户缺少所需权限',
      why: '服务器拒绝了 Conclave 的请求或对这些请求的回复。',
      next: '请至少为该用户开放以下主题，并使用此页面设置的收件箱前缀：',
    },
    inboxRefused: {
      title: '此用户需要自定义收件箱前缀：请在“高级”中输入',
      why: '服务器拒绝向当前收件箱前缀发送回复。此用户只能在其他前缀下接收回复。',
      next: '请在该用户的订阅权限中查找前缀。例如权限为 _INBOX_ada.> 时，输入 _INBOX_ada。',
    },
    jetstreamDisabled: {
      title: '没有服务器启用 JetStream',
      why: '服务器有响应，但都不在 JetStream 元组中。',
      next: '请在服务器配置中启用 JetStream：',
    },
    unreadable: {
      title: '无法解析服务器的响应',
      why: '认证成功，但 Conclave 无法识别任何 JetStream 响应的格式。可能是服务器版本远新于 Conclave，或代理修改了响应。',
      next: '请检查 Conclave 是否有新版本，并反馈上述详情及服务器版本。',
    },
    connectionLimit: {
      title: '已达到连接数上限',
      why: '服务器、账户或用户的连接数已达上限。',
      next: '请关闭此用户的其他连接，或提高上限：',
    },
    noReply: {
      title: '已连接，但没有服务器响应',
      why: '认证成功，但 Conclave 的请求超时。',
      next: '如果服务器繁忙或正在启动，请重试。否则说明该用户无权访问系统账户：',
    },
    engineLost: {
      title: '后台工作线程无响应',
      why: '负责连接的工作线程出错或无法加载。',
      next: '请重试。如果问题仍然存在，请重新加载页面。',
    },
    portClosed: {
      title: '{{url}} 上没有服务在监听',
      why: '主机拒绝了连接。',
      next: '请确认服务器正在运行，且该端口是其客户端端口。',
    },
    unknownHost: {
      title: '无法解析 {{url}} 的主机名',
      why: '运行服务的机器无法解析该名称。',
      next: '请检查名称及该机器的 DNS。',
    },
    timedOut: {
      title: '{{url}} 未及时响应',
      why: '连接可能被防火墙丢弃，或服务器已卡死。',
      next: '请检查服务器及其与服务之间的网络。',
    },
    notClientPort: {
      title: '{{url}} 不是 NATS 客户端端口',
      why: '该端口另有用途，例如监控或路由。',
      next: '请改用客户端端口（默认 4222）重启服务。',
    },
    tlsNotOffered: {
      title: '{{url}} 不支持 TLS',
      why: '服务已配置为使用 TLS，因此未发送凭据。',
      next: '请在服务器上启用 TLS。',
    },
    handshakeFirst: {
      title: '{{url}} 要求先进行 TLS 握手',
      why: '服务器的 tls 块中设置了 handshake_first。',
      next: '请在上下文中设置 tls_first，或使用 --tlsfirst 重启服务。',
    },
    handshakeNotFirst: {
      title: '{{url}} 不接受先进行 TLS 握手',
      why: '服务器的 tls 块中没有 handshake_first。',
      next: '请从上下文中删除 tls_first，或去掉 --tlsfirst 重启服务。',
    },
    unknownCa: {
      title: '{{url}} 的证书不受信任',
      why: '服务不认识签发该证书的 CA。',
      next: '请将该 CA 加入服务的 CA 文件。',
    },
    certificateName: {
      title: '{{url}} 的证书属于其他名称',
      why: '证书中没有服务所连接的主机名。',
      next: '请签发包含该名称的证书。',
    },
    certificateDates: {
      title: '{{url}} 的证书当前无效',
      why: '证书已过期或尚未生效。',
      next: '请续期证书，或校正运行服务的机器的时钟。',
    },
    clientCertificateMissing: {
      title: '{{url}} 要求客户端证书',
      why: '服务没有客户端证书。',
      next: '请在上下文中设置 cert 和 key，或使用 --tlscert 和 --tlskey 重启服务。',
    },
    clientCertificateRejected: {
      title: '{{url}} 拒绝了客户端证书',
      why: '证书已过期，或服务器不信任其 CA。',
      next: '请替换证书及其密钥，服务会自动重新读取。',
    },
    credentialsNotYetValid: {
      title: '这些凭据尚未生效',
      why: '用户 JWT 的生效时间在未来，时钟可能不一致。',
      next: '请等待，或校正时钟后重新签发凭据。',
    },
    fileUnusable: {
      title: '服务无法使用它的某个文件',
      why: '其上下文、凭据或证书缺失、损坏，或属于其他服务器。',
      next: '请恢复该文件，服务会自动重新读取。',
    },
    unknown: {
      title: '连接失败',
      why: 'Conclave 无法识别服务器或浏览器返回的错误。',
      next: '请查看上方详情（如有）和服务器日志，然后重试。',
    },
  },
} as const;
