export default {
  sentence: '{{title}}。',
  problem: {
    'no-host': {
      title: '此页面需要嵌入其他页面使用',
      body: '它的访问权限来自嵌入它的控制台。请从该控制台打开 Conclave。',
    },
    'host-silent': {
      title: 'Conclave 未被正确嵌入',
      body: '宿主页面在 10 秒内没有响应。请重新加载页面。如果问题仍然存在，其开发者需要加载 SDK，或以 init 响应 hello。',
    },
    'foreign-origin': {
      title: '此站点无权嵌入 Conclave',
      body: '如需允许，请 Conclave 管理员将 {{detail}} 加入 config.json 的 embed.origins。',
    },
    'nested-frame': {
      title: '宿主页面本身也位于框架中',
      body: '请在单独的标签页中打开该页面。否则，其外层的每个站点都必须列入 config.json 的 embed.origins。',
    },
    'host-too-old': {
      title: '宿主页面对此 Conclave 而言过旧',
      body: '它使用嵌入协议的版本 {{detail}}，Conclave 不支持该版本。其开发者需要更新 conclave-embed.js。',
    },
    'host-too-new': {
      title: '此 Conclave 对宿主页面而言过旧',
      body: '该页面使用嵌入协议的版本 {{detail}}。请 Conclave 管理员升级。',
    },
    'bad-config': {
      title: '此嵌入框架的设置无效',
      body: '宿主页面的开发者需要检查 scopes、route、chrome、autoHeight 和 servers 的类型。',
    },
    'server-not-listed': {
      title: '该服务器不在 Conclave 的列表中',
      body: '宿主页面指定的服务器未列入 config.json 的 servers，因此没有请求令牌。Conclave 管理员可以添加它。',
    },
    'no-servers': {
      title: '尚未配置服务器',
      body: 'Conclave 管理员需要在 config.json 的 servers 中列出该集群。',
    },
    'load-failed': {
      title: '无法加载 Conclave',
      body: '某个文件不可用，或 config.json 有误。请重新加载；如果问题仍然存在，请联系其管理员。',
    },
    'token-timeout': {
      title: '正在等待访问权限',
      body: '宿主页面尚未提供令牌。Conclave 会继续请求。如果问题仍然存在，请重新加载页面。',
    },
    'token-denied': {
      title: '您没有访问权限',
      body: '宿主页面拒绝提供令牌。请向管理员申请访问权限。',
    },
    'token-unavailable': {
      title: '暂时无法获取访问权限',
      body: '宿主页面未能获取令牌。Conclave 会自动重试。',
    },
    'login-required': {
      title: '请重新登录',
      body: '您在宿主页面的会话已结束。请在该页面登录后继续。',
    },
    'token-expired': {
      title: '您的访问权限已过期',
      body: 'Conclave 正在请求新令牌。如果问题仍然存在，请重新加载页面。',
    },
    'token-revoked': {
      title: '您的访问权限已被撤销',
      body: '数据已从此页面移除。如仍需访问，请联系管理员。',
    },
    'token-refused': {
      title: '令牌未被接受',
      body: '它可能属于其他集群，或签发于重启之前。Conclave 正在请求新令牌。如果问题仍然存在，请联系管理员。',
    },
    'token-wrong-key': {
      title: '令牌属于另一个密钥',
      body: '签发令牌的后端必须将请求中的 userPublicKey 用作 JWT 的 subject。请联系管理员。',
    },
    'token-wrong-kind': {
      title: '令牌类型不正确',
      body: '此 Conclave 直接连接 NATS 服务器，需要 NATS JWT 或令牌，而不是服务签发的令牌。请联系管理员。',
      body_service: '此 Conclave 需要由其服务签发的令牌，而不是 NATS 凭据。请联系管理员。',
    },
    'token-other-holder': {
      title: '新令牌属于其他人',
      body: '续期必须针对相同的人员、角色和账户。如需以另一身份继续，请重新加载页面。',
    },
    'permissions-missing': {
      title: '此用户无权列出其流',
      body: '令牌中的 NATS 用户缺少其账户 JetStream API 的权限。请管理员授予这些权限。',
    },
    'websocket-failed': {
      title: '没有 NATS 服务器接受连接',
      body: '可能是无法访问这些服务器，也可能是其 websocket 配置块的 allowed_origins 中缺少 {{origin}}。浏览器不会指明是哪一种。Conclave 会自动重试。',
    },
    'websocket-blocked': {
      title: '浏览器阻止了连接',
      body: '可能是 {{origin}} 的内容安全策略的 connect-src 中缺少 NATS 服务器的地址，也可能是页面使用 HTTPS 而这些地址使用 ws://。请联系管理员。',
    },
    'connection-limit': {
      title: '已达到连接数上限',
      body: '账户或服务器不再接受新的连接。请关闭其他标签页中的此页面，或联系管理员提高上限。Conclave 会自动重试。',
    },
    unreachable: {
      title: '无法连接到集群',
      body: '这并不表示集群已停止运行。Conclave 会自动重试；如果问题仍然存在，请检查网络。',
    },
    'signed-out': {
      title: '您已退出登录',
      body: '数据已从此嵌入框架移除。如需重新登录，请重新加载页面。',
    },
    'storage-blocked': {
      title: '偏好设置不会被保存',
      body: '浏览器禁止嵌入的站点使用存储。其他功能不受影响。如需保留所选的列，请允许 {{origin}} 使用第三方数据。',
    },
    'too-narrow': {
      title: '宽度不足',
      body: 'Conclave 需要 {{width}} 像素的宽度。请加宽窗口或面板。',
    },
    'bad-route': {
      title: '该页面不存在',
      body: '该链接不指向 Conclave 的任何页面，因此改为显示此页面。',
    },
    'new-build': {
      title: 'Conclave 已更新',
      body: '没有进行中的操作时，此嵌入框架会自动重新加载。',
    },
  },
} as const;
