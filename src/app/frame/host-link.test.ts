import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { HostLink, type HostPort, type WindowMessage } from './host-link.ts';

const host = 'https://console.example';
const config = { scopes: ['read'], chrome: 'none', servers: [] };

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Sent {
  readonly type: string;
  readonly p: { readonly nonce: string };
}

function start(outerOrigins: readonly string[] | null = []) {
  const [toParent, toPort, events]: [Sent[], unknown[], unknown[]] = [[], [], []];
  const listeners: { window?: (event: WindowMessage) => void; port?: (event: { data: unknown }) => void } = {};
  const parent = { postMessage: (message: unknown) => void toParent.push(message as Sent) };
  const port: HostPort = {
    postMessage: (message) => void toPort.push(message),
    addEventListener: (type, listener) => {
      if (type === 'message') listeners.port = listener;
    },
    start: () => undefined,
  };
  const link = new HostLink({ parent, addEventListener: (_, listener) => (listeners.window = listener) });
  link.greet({
    build: 'b1',
    origins: [host],
    outerOrigins,
    onInit: (settings) => events.push(settings),
    onMessage: ({ p }) => events.push(p),
    onFailure: (code) => events.push(code),
    onIgnored: (count) => events.push(count),
  });
  const init = (payload: object = {}, event: Partial<WindowMessage> = {}) => {
    const p = { version: 1, nonce: toParent[0]!.p.nonce, config, ...payload };
    const data = { conclave: 1, type: 'init', id: '1', p };
    listeners.window!({ source: parent, origin: host, ports: [port], data, ...event });
  };
  const post = (type: string, p: unknown) => listeners.port?.({ data: { conclave: 1, type, id: '2', p } });
  return { link, toParent, toPort, events, init, post };
}

test('says hello every 500 ms, 20 times, and gives up after 10 s', () => {
  const { toParent, events } = start();
  vi.advanceTimersByTime(9999);
  expect([toParent.length, events]).toEqual([20, []]);
  vi.advanceTimersByTime(60_000);
  expect([toParent.length, events]).toEqual([20, ['host-silent']]);
  expect(toParent[0]).toEqual({
    ...{ conclave: 1, type: 'hello', id: 'f1' },
    p: { versions: [1], nonce: expect.stringMatching(/^[0-9a-f]{32}$/) as string, build: 'b1' },
  });
});

test('takes the first init only, and then says no more hello', () => {
  const { toParent, events, init } = start();
  init();
  init({ config: { ...config, chrome: 'full' } });
  vi.advanceTimersByTime(60_000);
  expect([toParent.length, events]).toEqual([1, [config, 1]]);
});

test('ignores an init from another window, with another nonce or without a port', () => {
  const { events, init } = start();
  init({}, { source: {} });
  init({ nonce: 'replayed' });
  init({}, { ports: [] });
  init({}, { data: undefined });
  init();
  expect(events).toEqual([1, 2, 3, 4, config]);
});

test.each([
  ['foreign-origin', [], {}, { origin: `${host}:8443` }],
  ['foreign-origin', [], {}, { origin: 'null' }],
  ['nested-frame', ['https://other.example'], {}, {}],
  ['nested-frame', null, {}, {}],
  ['host-too-old', [], { version: 0 }, {}],
  ['host-too-new', [], { version: 2, config: null }, {}],
  ['bad-config', [], { config: { servers: 'wss://one.example' } }, {}],
] as const)('%s: the host learns why, and is not listened to', (code, outer, payload, event) => {
  const { link, toPort, events, init, post } = start(outer);
  init(payload, event);
  post('revoke', {});
  link.sendError({ code, message: '', fatal: true });
  expect([events, toPort]).toMatchObject([[code], [{ type: 'error', p: { code } }]]);
});

test('counts what is malformed, unknown or over 64 KiB, and passes on only known fields', () => {
  const { events, init, post } = start();
  init();
  const cycle: Record<string, unknown> = {};
  cycle['self'] = cycle;
  post('revoke', cycle);
  post('constructor', {});
  post('token', { kind: 'service', value: 'v', expiresAt: NaN });
  post('navigate', { route: '流'.repeat(22_000) });
  post('navigate', { route: '/streams', later: true });
  post('locale', { lang: 'de', timeZone: 'Nowhere/Land' });
  expect(events.slice(1)).toEqual([1, 2, 3, 4, { route: '/streams' }, { lang: 'de' }]);
});
