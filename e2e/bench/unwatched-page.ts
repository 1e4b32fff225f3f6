import { spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { WebSocket } from 'ws';
import { waitFor } from '#scripts/cluster/wait.ts';

export interface UnwatchedPage {
  /** Runs a function in the page. It can use nothing from around it. */
  run<Args extends readonly string[], Value>(act: (...args: Args) => Promise<Value>, ...args: Args): Promise<Value>;
  close(): Promise<void>;
}

interface DevToolsMessage {
  readonly id?: number;
  readonly result?: { readonly result?: { readonly value: unknown }; readonly exceptionDetails?: unknown };
  readonly error?: unknown;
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
    const host = await hostOf(join(profile, 'DevToolsActivePort'));
    const socket = new WebSocket(`ws://${host}/devtools/page/${await attached(host, prepare)}`);
    await once(socket, 'open');
    // The end of the browser resets the connection.
    socket.on('error', () => undefined);
    return {
      run: (act, ...values) => evaluate(socket, `(${String(act)})(...${JSON.stringify(values)})`),
      close,
    };
  } catch (error) {
    await close();
    throw error;
  }
}

async function hostOf(portFile: string): Promise<string> {
  const port = () => (existsSync(portFile) ? /^(\d+)\n/.exec(readFileSync(portFile, 'utf8'))?.[1] : undefined);
  return `127.0.0.1:${await waitFor(port, { what: 'the browser' })}`;
}

/** Lets Playwright use the browser's only page. Resolves with that page's id. */
async function attached(host: string, use: (page: Page) => Promise<void>): Promise<string> {
  const browser = await chromium.connectOverCDP(`http://${host}`);
  try {
    const context = browser.contexts()[0]!;
    const page = context.pages()[0] ?? (await context.waitForEvent('page'));
    await use(page);
    const { targetInfo } = await (await context.newCDPSession(page)).send('Target.getTargetInfo');
    return targetInfo.targetId;
  } finally {
    await browser.close();
  }
}

let lastId = 0;

async function evaluate<Value>(socket: WebSocket, expression: string): Promise<Value> {
  const id = (lastId += 1);
  const messages = on(socket, 'message', { close: ['close'] });
  const params = { expression, awaitPromise: true, returnByValue: true };
  socket.send(JSON.stringify({ id, method: 'Runtime.evaluate', params }));
  for await (const [data] of messages) {
    const reply = JSON.parse(String(data)) as DevToolsMessage;
    if (reply.id !== id) continue;
    const fault = reply.error ?? reply.result?.exceptionDetails;
    if (fault !== undefined) throw new Error(JSON.stringify(fault));
    return reply.result?.result?.value as Value;
  }
  throw new Error('The browser has ended.');
}
