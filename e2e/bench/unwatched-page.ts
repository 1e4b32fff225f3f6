import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { WebSocket } from 'ws';
import { waitFor } from '../../scripts/cluster/wait.mjs';

export interface UnwatchedPage {
  /** Runs a function in the page. It can use nothing from around it. */
  run<Args extends readonly string[], Value>(act: (...args: Args) => Promise<Value>, ...args: Args): Promise<Value>;
  close(): Promise<void>;
}

interface Evaluated<Value> {
  readonly result: { readonly result: { readonly value: Value }; readonly exceptionDetails?: unknown };
}

/**
 * A page from which Playwright detaches once it has prepared it. While attached, it has the browser send it a copy of
 * every WebSocket frame, which takes several times as long as Conclave needs for the frame.
 */
export async function openUnwatched(prepare: (page: Page) => Promise<void>): Promise<UnwatchedPage> {
  const profile = mkdtempSync(join(tmpdir(), 'conclave-browser-'));
  const args = ['--headless', '--remote-debugging-port=0', `--user-data-dir=${profile}`, '--window-size=1440,900'];
  const quiet = ['--disable-background-networking', '--disable-component-update', '--no-first-run'];
  const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const program = process.env['CHROMIUM_PATH'] ?? chromium.executablePath();
  const child = spawn(program, [...args, ...quiet, ...asRoot, 'about:blank'], { stdio: 'ignore', detached: true });
  const exited = once(child, 'exit');
  const close = async () => {
    if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
    await exited;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    const socket = await prepared(join(profile, 'DevToolsActivePort'), prepare);
    return { run: (act, ...values) => evaluate(socket, `(${String(act)})(...${JSON.stringify(values)})`), close };
  } catch (error) {
    await close();
    throw error;
  }
}

async function prepared(portFile: string, prepare: (page: Page) => Promise<void>): Promise<WebSocket> {
  const port = () => (existsSync(portFile) ? /^(\d+)\n/.exec(readFileSync(portFile, 'utf8'))?.[1] : undefined);
  await waitFor(() => port() !== undefined, { what: 'the browser' });
  const host = `127.0.0.1:${port() ?? ''}`;
  const browser = await chromium.connectOverCDP(`http://${host}`);
  const context = browser.contexts()[0]!;
  const page = await context.newPage();
  await prepare(page);
  const { targetInfo } = await (await context.newCDPSession(page)).send('Target.getTargetInfo');
  await browser.close();
  const socket = new WebSocket(`ws://${host}/devtools/page/${targetInfo.targetId}`);
  await once(socket, 'open');
  // The end of the browser resets the connection.
  return socket.on('error', () => undefined);
}

async function evaluate<Value>(socket: WebSocket, expression: string): Promise<Value> {
  const params = { expression, awaitPromise: true, returnByValue: true };
  socket.send(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params }));
  const { result } = JSON.parse(String((await once(socket, 'message'))[0])) as Evaluated<Value>;
  if (result.exceptionDetails !== undefined) throw new Error(JSON.stringify(result.exceptionDetails));
  return result.result.value;
}
