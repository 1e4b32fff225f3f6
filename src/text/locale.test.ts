import { afterEach, expect, test } from 'vitest';
import { formatList, setLocale } from './locale.ts';

afterEach(() => setLocale('en'));

test('a Chinese list has spaces between its conjunction and Latin names only', () => {
  setLocale('zh-CN');
  expect(formatList(['n1', 'n2', '$SYS'])).toBe('n1、n2 和 $SYS');
  expect(formatList(['流', '消费者'], 'or')).toBe('流或消费者');
});

test('an English list of Chinese names gets no extra spaces', () => {
  expect(formatList(['甲', '乙', '丙'])).toBe('甲, 乙 and 丙');
});
