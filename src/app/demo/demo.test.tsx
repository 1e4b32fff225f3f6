// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import type { ToEngine } from '#engine/protocol.ts';
import { ok } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { EngineProvider } from '#state/engine/engine-context.tsx';
import { startI18n } from '#app/i18n/start.ts';
import { prepareDemo } from './demo.tsx';

const logins = {
  name: 'C1',
  urls: ['ws://127.0.0.1:1'],
  logins: {
    admin: { user: 'admin', password: 'a-secret' },
    observer: { user: 'observer', password: 'o-secret', inboxPrefix: '_INBOX_observer' },
  },
};
const fetched = vi.fn<typeof fetch>();
const seen: ToEngine[] = [];
const client = () =>
  new EngineClient(() => ({ post: (message) => void seen.push(message), close: () => undefined }), 'b');
const open = async (engine: EngineClient) => {
  render(<EngineProvider client={engine}>{await prepareDemo(engine)}</EngineProvider>);
};

beforeAll(startI18n);
beforeEach(() => {
  sessionStorage.clear();
  seen.length = 0;
  fetched.mockReset();
  fetched.mockImplementation(() => Promise.resolve(Response.json(logins)));
  vi.stubGlobal('fetch', fetched);
});
afterEach(() => {
  cleanup();
  history.replaceState(null, '', '/');
});

describe('the demo', () => {
  it('removes the access code from the URL before the request and never puts it back', async () => {
    location.hash = '#demo=abc-123';
    fetched.mockImplementation(() => {
      expect(location.href).not.toContain('abc-123');
      return Promise.resolve(Response.json(logins));
    });
    await open(client());
    expect(fetched.mock.calls[0]).toMatchObject(['demo/credentials', { method: 'POST', body: '{"code":"abc-123"}' }]);
    expect(location.hash).toBe('');
  });

  it('signs in with one click, and automatically as the same user after a reload', async () => {
    location.hash = '#demo=abc';
    await open(client());
    expect(seen.filter((message) => message.type === 'req')).toEqual([]);
    await userEvent.click(screen.getByRole('button', { name: 'Open as observer' }));
    const chosen = { op: 'connect', args: { credentials: { user: 'observer' }, inboxPrefix: '_INBOX_observer' } };
    expect(seen.find((message) => message.type === 'req')).toMatchObject(chosen);

    seen.length = 0;
    await prepareDemo(client());
    expect(seen.find((message) => message.type === 'req')).toMatchObject(chosen);
    expect([sessionStorage, localStorage].map((kept) => JSON.stringify(kept)).join()).not.toContain('secret');
  });

  it.each([
    ['admin', ['orders', 'app']],
    ['observer', []],
  ])('after a reload as %s, signs in to the accounts %j', async (role, users) => {
    const accounts = ['orders', 'app'].map((user) => ({ user, password: 'secret' }));
    fetched.mockImplementation(() => Promise.resolve(Response.json({ ...logins, accounts })));
    sessionStorage.setItem('conclave.demo.code', 'abc');
    sessionStorage.setItem('conclave.demo.role', role);
    const engine = client();
    const request = vi.spyOn(engine, 'request').mockResolvedValue(ok(null));
    await prepareDemo(engine);
    await request.mock.results[0]?.value;
    expect(request.mock.calls.slice(1)).toMatchObject(
      users.map((user) => ['connectAccount', { credentials: { user } }]),
    );
  });

  it('shows an error when the credentials request is refused', async () => {
    location.hash = '#demo=old';
    fetched.mockImplementation(() => Promise.resolve(new Response('no', { status: 403 })));
    await open(client());
    expect(screen.getByText('Could not get credentials for the demo cluster: HTTP 403')).toBeDefined();
  });

  it('is not offered on a page that was opened without a code', async () => {
    expect(await prepareDemo(client())).toBeNull();
    expect(fetched).not.toHaveBeenCalled();
  });
});
