export default {
  streamUnreachable: {
    title_other: '{{subject}} 不可用',
    evidence: '没有副本位于有响应的服务器上。缺失：{{servers}}。',
    risk: '无法读写。数据并未丢失。',
    steps: '请重启缺失的服务器。',
    avoid: '不要移除缺失的服务器：仅有的副本在其上。',
  },
  streamOffline: {
    title_other: '{{subject}} 在其服务器上处于离线状态',
    evidence: '服务器报告：{{reason}}',
    risk: '无法读写。数据仍然存在。',
    steps: '请使用创建该流时的版本或更高版本运行服务器。',
    avoid: '不要编辑、清除或删除该流。',
  },
  streamNoQuorum: {
    title_other: '{{subject}} 已失去法定人数',
    evidence: '缺失：{{servers}}。',
    risk: '无法写入。数据完好。',
    steps: '请重启缺失的服务器。',
    avoid: '不要移除对等节点。',
  },
  streamLeaderless: {
    title_other: '{{subject}} 没有领导者',
    evidence: '{{have}}/{{of}} 个副本有响应，足以进行选举。',
    risk: '无法写入。',
    steps: '请确认该流的服务器仍有可用存储，然后重启其中一台。',
    avoid: '不要删除该流或移除对等节点。',
  },
  streamReduced: {
    title_other: '{{subject}} 副本不足',
    evidence: '读写仍然正常。',
    risk: '下一次故障可能导致无法写入。',
    steps: '请恢复缺失的副本。',
    avoid: '不要重启其他服务器。',
  },
} as const;
