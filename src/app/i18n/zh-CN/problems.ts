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
    unknown: {
      title: '连接失败',
      why: 'Conclave 无法识别服务器或浏览器返回的错误。',
      next: '请查看上方详情（如有）和服务器日志，然后重试。',
    },
  },
} as const;
