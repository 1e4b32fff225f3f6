export default {
  target: '迁移到',
  anyServer: '由元数据组领导者选择',
  serverWithTag: '带标签 {{tag}} 的服务器（{{servers}}）',
  anyWithTag: '带标签 {{tag}} 的服务器',
  tagged: '副本只会迁移到带标签 {{tag}} 的服务器。流的放置设置不变。',
  notByName: '无法选择目标：NATS 只能按标签而不能按服务器名称指定目标，而符合条件的服务器无法用标签区分。',
  notByTag: '无法选择目标：2.11 之前的服务器仅对没有放置设置的流接受目标标签。',
} as const;
