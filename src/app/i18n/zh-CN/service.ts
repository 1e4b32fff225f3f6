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
  },
  signIn:
    '如需登录，请在运行服务的机器上执行以下命令，并带上与服务相同的 --context、--server 或 --state。在此浏览器的任意标签页中打开输出的地址后，此页面会自动继续。',
  command: '输出一次性地址的命令',
  wallRevoked: '此大屏已被吊销',
  lost: {
    title: 'Conclave 服务无响应',
    next: '请确认服务及通往它的隧道（如有）正在运行。此页面会自动重连。',
  },
  notConnected: {
    title: 'Conclave 服务未连接到集群',
    next: '服务会持续重试，连接后此页面会自动继续。',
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
  signOutFailed: '仍处于登录状态：服务无响应。请在服务运行后重试。',
} as const;
