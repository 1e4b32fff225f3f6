import type { Page } from '@playwright/test';
import { expect } from '#e2e/support/test.ts';
import type { Stage } from './rig.ts';

interface Received {
  readonly via: 'window' | 'port';
  readonly data: { conclave: number; type: string; id: string; re?: string; p: Record<string, unknown> };
}

const sdkSandbox = 'allow-scripts allow-same-origin allow-forms allow-downloads';

/** A host without the SDK, which sends only what a test tells it to. */
export async function wireHost(page: Page, { rig, variant }: Stage, sandbox?: string) {
  const received: Received[] = [];
  await page.goto(rig.host.origin(variant));
  await page.exposeFunction('record', (message: Received) => void received.push(message));
  const host = await page.evaluateHandle(
    ({ url, sandbox }) => {
      const record = Reflect.get(window, 'record') as (message: unknown) => void;
      const frame = Object.assign(document.createElement('iframe'), { width: '1000', height: '700' });
      const ports: MessagePort[] = [];
      if (sandbox !== undefined) frame.setAttribute('sandbox', sandbox);
      window.addEventListener('message', ({ data }: MessageEvent<unknown>) => record({ via: 'window', data }));
      frame.src = `${url}/embed.html?embed=1&route=/streams`;
      document.body.append(frame);
      return {
        ports,
        post(message: unknown) {
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = ({ data }: MessageEvent<unknown>) => record({ via: 'port', data });
          ports.push(port1);
          frame.contentWindow!.postMessage(message, url, [port2]);
        },
      };
    },
    { url: rig.service.url, sandbox: sandbox ?? (variant === 'sandboxed' ? sdkSandbox : undefined) },
  );
  let sent = 0;
  const envelope = (type: string, p: unknown) => ({ conclave: 1, type, id: String((sent += 1)), p });
  const all = (type: string) => received.map(({ data }) => data).filter((data) => data.type === type);
  /** Waits for the `count`th message of a type. */
  const next = async (type: string, count = 1) => {
    await expect.poll(() => all(type).length, type).toBeGreaterThanOrEqual(count);
    return all(type)[count - 1]!;
  };
  /** `port`: counts the `init`s from 0. Default: the last. */
  const sendRaw = (data: unknown, port = -1) =>
    host.evaluate(({ ports }, { data, port }) => ports.at(port)!.postMessage(data), { data, port });
  const frame = page.frameLocator('iframe');
  return {
    ...{ received, all, next, sendRaw, frame },
    /** Answers the latest hello. */
    async init(changes: object = {}) {
      await next('hello');
      const config = { scopes: ['read'], chrome: 'none', servers: [] };
      const message = envelope('init', { version: 1, nonce: all('hello').at(-1)!.p['nonce'], config, ...changes });
      await host.evaluate((self, message) => self.post(message), message);
    },
    async send(type: string, p: unknown, port?: number) {
      const message = envelope(type, p);
      await sendRaw(message, port);
      return message.id;
    },
    closePorts: () => host.evaluate(({ ports }) => ports.forEach((port) => port.close())),
    codes: () => all('error').map(({ p }) => p['code']),
    expectIgnored: (count: number) =>
      expect(frame.locator('html')).toHaveAttribute('data-ignored-messages', String(count)),
  };
}
