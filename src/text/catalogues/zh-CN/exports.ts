export default {
  title: '导出',
  open: '导出…',
  copyAs: '导出格式',
  form: {
    cli: 'nats CLI',
    json: 'JSON',
    kubernetes: 'Kubernetes',
    terraform: 'Terraform',
    request: '请求',
  },
  resourceName: {
    label: '资源名称',
    hint: '如果以前应用过此资源，请保留“kubectl get streams,consumers”显示的名称。删除该名称下的资源也会删除对应的流或消费者。',
    current: '用于新资源，以及由 Conclave 0.2.0 或更高版本导出的资源。',
    earlier: '用于由 Conclave 0.1.0 导出的资源。',
  },
  noRequest: '无法为此配置发送请求。',
  missing: '此格式无法表示以下设置，因此结果会有差异：{{fields}}。',
  byFile: 'CLI 没有与以下设置对应的选项，因此该命令使用配置文件：{{fields}}。',
} as const;
