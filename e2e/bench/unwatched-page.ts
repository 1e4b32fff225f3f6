import { spawn } from 'node:child_process';
import { on, once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { WebSocket } from 'ws';
import { waitFor } from '#scripts/cluster/wait.ts';

export interface UnwatchedPage {
  /** The folder of what it saves. */
  readonly downloads: string;
  /** Attaches Playwright for the time of a function. */
  watch(use: (page: Page) => Promise<unknown>): Promise<void>;
  /** Runs a function in the page. It can use nothing from around it. */
  run<Args extends readonly string[], Value>(
    act: (...args: Args) => Value | Promise<Value>,
    ...args: Args
  ): Promise<Value>;
  close(): Promise<void>;
}

interface DevToolsMessage {
  readonly id?: number;
  readonly result?: { readonly result?: { readonly value: unknown }; readonly exceptionDetails?: unknown };
  readonly error?: unknown;
}

/**
 * A page to which Playwright is attached only on request. While attached, it has the browser send it a copy of every
 * WebSocket frame, which takes several times as long as Conclave needs for the frame.
 */
export async function openUnwatched(prepare: (page: Page) => Promise<unknown>): Promise<UnwatchedPage> {
  const profile = mkdtempSync(join(tmpdir(), 'conclave-browser-'));
  const args = ['--headless', '--remote-debugging-port=0', `--user-data-dir=${profile}`, '--window-size=1440,900'];
  const quiet = ['--disable-background-networking', '--disable-component-update', '--no-first-run'];
  const asRoot = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  const program = process.env['CHROMIUM_PATH'] ?? chromium.executablePath();
  const child = spawn(program, [...args, ...quiet, ...asRoot, 'about:blank'], { stdio: 'ignore', detached: true });
  const exited = once(child, 'exit');
  const kill = () => child.pid !== undefined && process.kill(-child.pid, 'SIGKILL');
  process.once('exit', kill);
  const close = async () => {
    process.off('exit', kill);
    kill();
    await exited;
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  };
  try {
    const host = await hostOf(join(profile, 'DevToolsActivePort'));
    const socket = new WebSocket(`ws://${host}/devtools/page/${await attached(host, prepare)}`);
    await once(socket, 'open');
    // The end of the browser resets the connection.
    socket.on('error', () => undefined);
    const downloads = join(profile, 'downloads');
    mkdirSync(downloads);
    return {
      downloads,
      watch: async (use) => {
        await attached(host, use);
        // Playwright has reset this.
        await send(socket, 'Browser.setDownloadBehavior', { behavior: 'allow', downloadPath: downloads });
      },
      run: (act, ...values) => {
        const expression = `(${String(act)})(...${JSON.stringify(values)})`;
        return send(socket, 'Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true });
      },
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
async function attached(host: string, use: (page: Page) => Promise<unknown>): Promise<string> {
  const browser = await chromium.connectOverCDP(`http://${host}`, { isLocal: true });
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

async function send<Value>(socket: WebSocket, method: string, params: object): Promise<Value> {
  const id = (lastId += 1);
  const messages = on(socket, 'message', { close: ['close'] });
  socket.send(JSON.stringify({ id, method, params }));
  for await (const [data] of messages) {
    const reply = JSON.parse(String(data)) as DevToolsMessage;
    if (reply.id !== id) continue;
    const fault = reply.error ?? reply.result?.exceptionDetails;
    if (fault !== undefined) throw new Error(JSON.stringify(fault));
    return reply.result?.result?.value as Value;
  }
  throw new Error('The browser has ended.');
}
