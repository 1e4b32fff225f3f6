const files = import.meta.glob<object>(['./zh-CN/*.ts', '!./zh-CN/demo.ts'], { eager: true, import: 'default' });

/** Simplified Chinese, except for the demo's panel, in one chunk that only its readers load. A file's name is its namespace. */
export const chinese = Object.fromEntries(
  Object.entries(files).map(([path, messages]) => [path.replace(/^.*\/|\.ts$/g, ''), messages]),
);
