export default {
  close: '关闭',
  copy: '复制',
  copied: '已复制',
  loading: '加载中',
  retry: '重试',
  table: {
    total: '合计',
    columns: '列',
    reset: '恢复默认',
    isDefault: '当前已是默认列',
    export: '导出',
    contents_other: '{{count}} 行，包含所有列',
    partial: '此列表可能不完整，文件会标记为 partial。',
    writing: '正在写入文件',
    csv: '保存为 CSV',
    json: '保存为 JSON',
  },
} as const;
