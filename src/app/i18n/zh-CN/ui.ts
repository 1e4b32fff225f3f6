export default {
  close: '关闭',
  copy: '复制',
  copied: '已复制',
  loading: '加载中',
  retry: '重试',
} as const;
