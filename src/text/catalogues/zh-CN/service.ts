export default {
  title: 'Conclave 服务',
  lead: '此页面通过 Conclave 服务显示集群，连接和凭据均由该服务持有。',
  denial: {
    notSignedIn: {
      title: '此浏览器尚未登录',
      body: '只有打开过一次性地址的浏览器才能使用该服务。',
    },
    codeRejected: {
      title: '此地址已被使用或已过期',
      body: '一次性地址只能登录一个浏览器，有效期为一天。',
    },
    signedOut: {
      title: '已退出登录',
      body: '此浏览器的所有标签页均已退出登录。服务仍与集群保持连接。',
    },
    ended: {
      title: '此浏览器的登录已失效',
      body: '已在其他标签页中退出登录，或登录已过期。',
    },
    withdrawn: {
      title: '此浏览器的登录已失效',
      body: '登录时使用的密码或令牌已被更改或删除。',
    },
    unreadable: {
      title: '服务无法读取准入名单',
      body: '其密码、令牌或角色文件缺失或有误，详情见服务的输出。文件修正后，此页面会自动继续。',
    },
    noRole: {
      title: '你在此服务中没有角色',
      body: '当前登录身份为 {{name}}。请联系服务的运维人员，将你或你所在的组加入角色文件。之后此页面会自动继续。',
    },
    noIdentity: {
      title: '代理未提供你的身份',
      body: '此服务只允许代理指明的人员使用。请运维人员确认代理发送了 --auth-header 指定的请求头，且其地址在 --proxy-from 之中。',
    },
    badIdentity: {
      title: '代理未指明唯一的身份',
      body: '身份请求头重复，或不含有效的名称。代理必须替换该请求头，而不是追加。',
    },
    noRoleHere: {
      title: '你在此集群中没有角色',
      body: '你已以 {{name}} 的身份登录，可以打开以下集群：',
    },
    providerDown: {
      title: '服务无法使用身份提供方',
      body: '原因见服务日志。其他登录方式仍然可用。如果你之前已登录，身份提供方恢复后此页面会自动继续。',
    },
    providerRefused: {
      title: '单点登录未成功',
      body: '登录已取消、超时或被拒绝。请重试。如果持续失败，原因见服务日志。',
    },
    providerEnded: {
      title: '身份提供方已结束你的登录',
      body: '你在身份提供方的会话已过期，或访问权限已被撤销。',
    },
    proxyEnded: {
      title: '代理不再放行此浏览器',
      body: '你在服务前端代理上的登录可能已过期。',
    },
  },
  signInAgain: '重新登录',
  forOwner: '如果你是此服务的运维人员',
  form: {
    method: '登录方式',
    with: { password: '使用密码', token: '使用令牌' },
    name: '名称',
    password: '密码',
    token: '令牌',
    submit: '登录',
    sending: '正在登录…',
    fault: {
      password: '名称或密码错误。',
      token: '此令牌不存在或已被删除。',
      tooMany: '尝试次数过多，请在 {{seconds}} 秒后重试。',
      unreadable: '服务无法读取准入名单，原因见服务的输出。',
      refused: '服务拒绝了此页面。请使用与 --url 完全一致的地址打开。',
      noResponse: '服务无响应，请重试。',
    },
  },
  signIn:
    '如需登录，请在运行服务的机器上执行以下命令，并带上与服务相同的 --context、--server 或 --state。在此浏览器的任意标签页中打开输出的地址后，此页面会自动继续。',
  command: '输出一次性地址的命令',
  wallRevoked: '此大屏已被吊销',
  full: {
    title: 'Conclave 服务无法再接纳更多页面',
    next: '请关闭其他页面，或为服务分配更多内存。一旦有空余，此页面会自动连接。',
  },
  lost: {
    title: 'Conclave 服务无响应',
    next: '请确认服务及通往它的隧道或代理（如有）正在运行。此页面会自动重连。',
  },
  notConnected: {
    title: 'Conclave 服务未连接到集群',
    next: '服务会持续重试，连接后此页面会自动继续。',
    history: '打开历史记录和审计日志',
  },
  rejected: {
    title: '集群拒绝了 Conclave 服务的凭据',
    next: '服务会持续重试，每次都会重新读取其上下文和凭据文件。',
  },
  stale: '当前显示 {{age}}前的数据，集群现状未知。',
  audit: {
    unwritten_other: '{{count}} 项变更尚未保存到服务的审计日志',
    unread: '暂时无法读取服务的审计日志，之前的变更未知',
    body: '请检查其状态目录的磁盘空间和权限。服务会持续重试，且不会发送无法记录的操作。服务停止将丢失未保存的记录。',
  },
  clock: {
    ahead: '此浏览器的时钟比服务快 {{amount}}',
    behind: '此浏览器的时钟比服务慢 {{amount}}',
    body: '显示的时长已按此差值校正。请同步两台机器的时钟，例如使用 NTP。',
  },
  inUse: '通过 Conclave 服务连接',
  signOut: '退出登录',
  signOutFailed: {
    noResponse: '仍处于登录状态：服务无响应。请在服务运行后重试。',
    byProxy: '你是通过代理登录的，请在代理处退出登录。',
  },
  withProvider: '使用单点登录继续',
  withoutProvider: '或使用其他方式登录：',
  asSomeoneElse: '以其他身份登录',
} as const;
