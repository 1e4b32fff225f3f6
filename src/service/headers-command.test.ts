import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { temporaryFolder } from '#testing/state-folder.ts';
import { printHeaders, type HeadersCommand } from './headers-command.ts';

function print(webServer: HeadersCommand['webServer'], config: object, warn = vi.fn<(text: string) => void>()) {
  const file = join(temporaryFolder(), 'config.json');
  writeFileSync(file, JSON.stringify(config));
  const printed = printHeaders({ kind: 'headers', webServer }, [file], warn);
  return printed.ok ? printed.value : `Refused: ${printed.error.problem}`;
}

const withUrls = (...urls: readonly string[]) => ({ servers: [{ name: 'One', urls }] });

it.each(['nginx', 'caddy'] as const)('for %s, lets nothing be framed by default', (webServer) => {
  const warn = vi.fn<(text: string) => void>();
  const text = print(webServer, {}, warn);
  expect(new Set(text.match(/frame-ancestors [^"]*/g))).toEqual(new Set(["frame-ancestors 'none'"]));
  expect(text).not.toContain('-X-Frame-Options');
  expect(text).toContain("connect-src 'self' wss:;");
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('lists no servers'));
});

it('takes only the origin of each server, once', () => {
  const text = print('nginx', withUrls('wss://user:s3cret@N1.example/nats', 'wss://n1.example:443'));
  expect(text).toContain("connect-src 'self' wss://n1.example;");
});

it('allows the WebSocket and monitoring ports of NATS Streaming systems', () => {
  const streaming = [{ name: 'Old', urls: ['wss://n1.example', 'wss://stan/nats'], monitors: ['https://stan:8222/'] }];
  const text = print('nginx', { ...withUrls('wss://n1.example'), streaming });
  expect(text).toContain("connect-src 'self' wss://n1.example wss://stan https://stan:8222;");
});

it.each([
  { streaming: [{ name: 'Old', urls: ['wss://stan'], monitors: ['https://$host'] }] },
  withUrls('nats://n1.example:4222'),
  withUrls('wss://$host'),
  withUrls('n1.example'),
  { embed: { origins: ['https://*.example.com'] } },
])('prints nothing for %j', (config) => {
  expect(print('nginx', config)).toMatch(/^Refused: /);
});
