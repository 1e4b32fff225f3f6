import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { tabStorage } from '#lib/storage.ts';
import { reloadSafely } from './reload.ts';

const origin = 'https://conclave.example';
const reload = vi.fn();
let files: Map<string, string>;

const publish = (build: string) => {
  files = new Map([
    ['/wall.html', `<script type="module" crossorigin src="./assets/wall-${build}.js"></script>`],
    [`/assets/wall-${build}.js`, 'import(`./start.js`)'],
    ['/assets/start.js', ''],
  ]);
};
const attempt = (only: 'newer' | 'any' = 'newer', signal = new AbortController().signal) => reloadSafely(only, signal);

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['Date', 'performance'] });
  vi.advanceTimersByTime(60_000);
  tabStorage.remove('conclave.wall.reloads');
  reload.mockReset();
  publish('new');
  vi.stubGlobal('location', { href: `${origin}/wall.html?theme=light`, reload });
  vi.stubGlobal('document', { querySelector: () => ({ src: `${origin}/assets/wall-old.js` }) });
  vi.stubGlobal('fetch', (url: string) => {
    const text = files.get(new URL(url).pathname);
    const headers = { 'Content-Type': text?.startsWith('<') === true ? 'text/html' : 'text/javascript' };
    return Promise.resolve(new Response(text, { status: text === undefined ? 404 : 200, headers }));
  });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('a wall reloads', () => {
  it('for the same build only when asked to', async () => {
    publish('old');
    await attempt();
    expect(reload).not.toHaveBeenCalled();
    await attempt('any');
    expect(reload).toHaveBeenCalledOnce();
  });

  it.each([
    ['the document is missing', () => files.delete('/wall.html')],
    ['a script is missing', () => files.delete('/assets/start.js')],
    ['a page is sent in place of a script', () => files.set('/assets/start.js', '<!doctype html>')],
    ['the network is down', () => vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')))],
  ])('not while %s', async (_, spoil) => {
    spoil();
    await attempt();
    expect(reload).not.toHaveBeenCalled();
  });

  it('not if the calm has ended meanwhile', async () => {
    const calm = new AbortController();
    const attempted = attempt('newer', calm.signal);
    calm.abort();
    await attempted;
    expect(reload).not.toHaveBeenCalled();
  });

  it('at most three times in ten minutes', async () => {
    for (let times = 0; times < 5; times += 1) await attempt();
    expect(reload).toHaveBeenCalledTimes(3);
    vi.advanceTimersByTime(600_000);
    await attempt();
    expect(reload).toHaveBeenCalledTimes(4);
  });
});
