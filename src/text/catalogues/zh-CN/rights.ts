export default {
  title: '此处不可用',
  lack: {
    scope: '此功能需要权限范围“{{scope}}”，宿主页面未授予该权限范围。',
    tenant: '此功能涉及整个集群，而你只能访问一个账户。',
    frame: '此功能只能在完整控制台中使用，不能在嵌入框架中使用。',
    stranger: '另一个页面把此控制台放进了嵌入框架，可能借此诱骗你点击。如需进行变更，请在单独的标签页中打开控制台。',
  },
  framed: '在其他页面中只读',
  askForAccess: '请联系此集群的运维人员，检查 Conclave 对你的账户的访问权限。',
  noAccess: 'Conclave 无法访问你的账户的 JetStream API。',
  tooFewServers: '符合条件的服务器少于所需的副本数。请减少副本数或改用其他放置标签，或联系此集群的运维人员。',
  noConnection: 'Conclave 没有到你的账户的连接。',
} as const;
