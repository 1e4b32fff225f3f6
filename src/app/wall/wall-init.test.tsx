// @vitest-environment jsdom
import { readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => void vi.useRealTimers());

/** Runs the script in a document whose root has this content, for half a minute. Returns how often it reloaded. */
function run(search: string, content: string): number {
  vi.useFakeTimers();
  document.body.innerHTML = `<div id="root">${content}</div>`;
  const location = { hash: '', search, reload: vi.fn() };
  const globals = { document, navigator, location, setTimeout, setInterval, URLSearchParams };
  runInNewContext(readFileSync('public/wall-init.js', 'utf8'), globals);
  vi.advanceTimersByTime(30_000);
  return location.reload.mock.calls.length;
}

it.each([
  ['', 'NOT LIVE'],
  ['?lang=zh-CN', '非实时'],
])('a wall at "%s" whose scripts did not arrive says %s, and reloads', (search, text) => {
  expect([run(search, ''), document.body.textContent]).toEqual([1, text]);
});

it('a wall that has started is left alone', () => {
  expect([run('', '<p>Healthy</p>'), document.body.textContent]).toEqual([0, 'Healthy']);
});
