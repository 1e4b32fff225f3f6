import { expect, it, onTestFinished, vi } from 'vitest';
import { cookieAccess } from '#state/sign-in/cookie-access.ts';
import { accessDenial } from '#state/sign-in/service-access.ts';
import { serviceSpawner } from './service-port.ts';

it('an open page passes the proxy again and again, and closes its socket only when it is refused', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const sockets: FakeSocket[] = [];
  class FakeSocket extends EventTarget {
    readonly close = vi.fn<() => void>();
    constructor(readonly url: URL) {
      super();
      sockets.push(this);
    }
  }
  const asked: string[] = [];
  const statuses = [200, 502, 401];
  vi.stubGlobal('WebSocket', FakeSocket);
  vi.stubGlobal('location', new URL('https://console.example/'));
  vi.stubGlobal('document', { baseURI: 'https://console.example/' });
  vi.stubGlobal('fetch', (url: string) =>
    Promise.resolve(new Response('', { status: statuses[asked.push(url) - 1] ?? 500 })),
  );
  const port = serviceSpawner('build', cookieAccess())({ message: () => undefined, error: () => undefined });
  await vi.advanceTimersByTimeAsync(0);
  const [socket] = sockets;
  socket?.dispatchEvent(new Event('open'));

  await vi.advanceTimersByTimeAsync(90_000);
  expect(socket?.close).not.toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(45_000);
  expect(socket?.close).toHaveBeenCalledOnce();
  expect(accessDenial.getState()).toBe('ended');

  port.close();
  await vi.advanceTimersByTimeAsync(90_000);
  expect(asked).toEqual(statuses.map(() => `session?page=${String(socket?.url.searchParams.get('page'))}`));
});
