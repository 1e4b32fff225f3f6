import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { choosePort, releasePort } from '#scripts/cluster/ports.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureOtherBrowsers } from '#scripts/setup/other-browsers.ts';
import { afterServices } from '#e2e/support/service.ts';
import type { Tab } from './tab.ts';

export async function openWebKit(): Promise<Tab> {
  const programs = await ensureOtherBrowsers();
  const xvfb = ['-displayfd', '1', '-nolisten', 'tcp', '-screen', '0', '1440x900x24'];
  const screen = spawn(programs.xvfb, xvfb, { stdio: ['ignore', 'pipe', 'ignore'] });
  afterServices(() => screen.kill());
  const env = { ...process.env, DISPLAY: `:${String(await once(screen.stdout, 'data')).trim()}` };
  const port = await choosePort();
  const driver = spawn(programs.webKitDriver, [`--port=${port}`], { env, stdio: 'ignore' });
  afterServices(() => {
    driver.kill();
    releasePort(port);
  });

  /** https://www.w3.org/TR/webdriver2/#endpoints */
  async function send<Value>(method: string, path: string, body?: object): Promise<Value> {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      body: body ? JSON.stringify(body) : null,
    });
    const { value } = (await response.json()) as { value: Value };
    if (!response.ok) throw new Error(`${path}: ${JSON.stringify(value)}`);
    return value;
  }

  await waitFor(() => send<object>('GET', '/status'), { what: 'WebKitWebDriver' });
  const capabilities = { alwaysMatch: { timeouts: { implicit: 15_000 } } };
  const { sessionId } = await send<{ sessionId: string }>('POST', '/session', { capabilities });
  afterServices(() => send('DELETE', `/session/${sessionId}`));
  const post = <Value>(path: string, body: object) => send<Value>('POST', `/session/${sessionId}/${path}`, body);
  await post('window/rect', { width: 1440, height: 900 });
  return {
    goto: (url) => post('url', { url }),
    evaluate: (expression) => post('execute/sync', { script: `return ${expression}`, args: [] }),
    click: async (value) => {
      const [element] = Object.values(await post<Record<string, string>>('element', { using: 'xpath', value }));
      return post(`element/${element!}/click`, {});
    },
  };
}
