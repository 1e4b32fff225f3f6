import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { WebSocket } from 'ws';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureOtherBrowsers } from '#scripts/setup/other-browsers.ts';
import { afterServices } from '#e2e/support/service.ts';
import type { Tab } from './tab.ts';

export async function openFirefox(): Promise<Tab> {
  const send = await connect(await startFirefox());
  await send('session.new', { capabilities: {} });
  const { context } = await send<{ context: string }>('browsingContext.create', { type: 'tab' });
  await send('browsingContext.setViewport', { context, viewport: { width: 1440, height: 900 } });
  const run = (expression: string) =>
    send<{ result?: { value?: unknown; sharedId?: string } }>('script.evaluate', {
      expression,
      target: { context },
      awaitPromise: false,
    });
  const find = async (xpath: string) => {
    const first = `document.evaluate(${JSON.stringify(xpath)}, document).iterateNext()`;
    return (await run(first)).result?.sharedId;
  };
  return {
    goto: (url) => send('browsingContext.navigate', { context, url, wait: 'complete' }),
    evaluate: async (expression) => (await run(expression)).result?.value,
    click: async (xpath) => {
      const sharedId = await waitFor(() => find(xpath), { what: xpath });
      const actions = [
        { type: 'pointerMove', x: 0, y: 0, origin: { type: 'element', element: { sharedId } } },
        { type: 'pointerDown', button: 0 },
        { type: 'pointerUp', button: 0 },
      ];
      return send('input.performActions', { context, actions: [{ type: 'pointer', id: 'mouse', actions }] });
    },
  };
}

/** Resolves with the address at which Firefox takes commands. */
async function startFirefox(): Promise<string> {
  const profile = mkdtempSync(join(tmpdir(), 'conclave-firefox-'));
  const options = ['--headless', '--no-remote', '--profile', profile, '--remote-debugging-port', '0'];
  const firefox = spawn((await ensureOtherBrowsers()).firefox, options, { stdio: ['ignore', 'ignore', 'pipe'] });
  const ended = once(firefox, 'close');
  afterServices(async () => {
    firefox.kill();
    await ended;
    rmSync(profile, { recursive: true });
  });
  let output = '';
  firefox.stderr.on('data', (text: Buffer) => (output += text.toString()));
  return waitFor(() => /BiDi listening on (\S+)\n/.exec(output)?.[1], { what: 'the address of Firefox' });
}

/** https://www.w3.org/TR/webdriver-bidi/#protocol-definition */
async function connect(address: string) {
  const socket = new WebSocket(`${address}/session`);
  await once(socket, 'open');
  socket.on('message', (data: Buffer) => {
    const reply = JSON.parse(data.toString()) as { id: number };
    socket.emit(`reply ${reply.id}`, reply);
  });
  let sent = 0;
  return async <Result>(method: string, params: object): Promise<Result> => {
    const id = (sent += 1);
    socket.send(JSON.stringify({ id, method, params }));
    const [reply] = (await once(socket, `reply ${id}`)) as [{ type: string; result: Result }];
    if (reply.type === 'error') throw new Error(`${method}: ${JSON.stringify(reply)}`);
    return reply.result;
  };
}
