const files = import.meta.glob<object>('./zh-CN/*.ts', { eager: true, import: 'default' });

/** Simplified Chinese, complete, in one chunk that only its readers load. A file's name is its namespace. */
export const chinese = Object.fromEntries(
  Object.entries(files).map(([path, messages]) => [path.replace(/^.*\/|\.ts$/g, ''), messages]),
);
