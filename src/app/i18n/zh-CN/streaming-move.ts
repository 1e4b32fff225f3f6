export default { title: '将 {{system}} 迁移到 JetStream' };
