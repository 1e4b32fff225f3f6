export default { title: 'Move {{system}} to JetStream' };
