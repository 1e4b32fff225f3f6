import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { connect } from 'nats.ws';
import type { Login } from '#scripts/cluster/accounts.ts';
import { endLeftOvers } from '#scripts/cluster/guardian.ts';
import { askUntilAnswered } from '#scripts/demo/ask.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { root } from '#scripts/setup/run.ts';
import { test as base } from './test.ts';

export interface Demo {
  /** Holds the folder `1` of the demo, in place of `.cache/demo`. */
  readonly folder: string;
  /** Runs what `npm start` runs, and resolves with all that it has printed once it is ready. */
  start(...args: string[]): Promise<string>;
  /** Resolves when the process has exited. */
  stop(signal?: NodeJS.Signals): Promise<unknown>;
}

export const test = base.extend<{ demo: Demo }>({
  demo: async ({}, use) => {
    const folder = mkdtempSync(join(tmpdir(), 'conclave-demos-'));
    let stop: Demo['stop'] = () => Promise.resolve();
    const start = async (...args: string[]) => {
      const { path } = await ensureNatsServer({ line: newestLine });
      const env = { ...process.env, CONCLAVE_DEMOS: folder, NATS_SERVER: path };
      const child = spawn(process.execPath, ['scripts/start.ts', '--port', '0', ...args], { cwd: root, env });
      const ended = once(child, 'exit');
      stop = (signal) => (child.kill(signal), ended);
      let output = '';
      return new Promise<string>((resolve, reject) => {
        const take = (chunk: Buffer) => {
          output += chunk.toString();
          if (/^Conclave is ready: [^]*^(Service: |The demo runs without)[^]*\n$/m.test(output)) resolve(output);
        };
        child.stdout.on('data', take);
        child.stderr.on('data', take);
        child.once('close', () => reject(new Error(`the demo exited:\n${output}`)));
      });
    };
    await use({ folder, start, stop: (signal) => stop(signal) });
    await stop();
    await endLeftOvers(join(folder, '1/cluster'));
    rmSync(folder, { recursive: true, force: true });
  },
});

export const addressAfter = (label: string, output: string) =>
  new RegExp(`^${label}: (\\S+)$`, 'm').exec(output)?.[1] ?? '';

/** What the demo gives its page. */
export async function demoCredentials(output: string) {
  const { origin, hash } = new URL(addressAfter('Conclave is ready', output));
  const reply = await fetch(`${origin}/demo/credentials`, {
    method: 'POST',
    headers: { Origin: origin, 'Content-Type': 'application/json' },
    body: JSON.stringify({ code: hash.replace('#demo=', '') }),
  });
  return (await reply.json()) as { urls: string[]; logins: { admin: Login }; accounts: [orders: Login, app: Login] };
}

/** Has the shop give up a payment after its first delivery, and not after two and a half minutes. */
export async function hastenPayments(output: string) {
  const { urls, accounts } = await demoCredentials(output);
  const client = await connect({ servers: urls, user: accounts[0].user, pass: accounts[0].password });
  const { consumers } = await client.jetstreamManager({ checkAPI: false });
  const edit = () => consumers.update('PAYMENTS', 'charging', { max_deliver: 1 });
  await askUntilAnswered('the edit of the consumer', edit).finally(() => client.close());
}

export const verdictOf = (page: Page) => page.getByTestId('overview-sentence');

/** Opens the address that the demo has printed first, as its administrator. */
export async function openDemo(page: Page, output: string) {
  await page.goto(addressAfter('Conclave is ready', output));
  await page.getByRole('button', { name: 'Open as administrator' }).click();
  await verdictOf(page).waitFor();
}

export async function openPanel(page: Page, tab: 'Tour' | 'Faults' | 'Servers') {
  await page.getByTestId('demo-button').click();
  const panel = page.getByRole('dialog', { name: 'Demo' });
  await panel.getByRole('tab', { name: tab }).click();
  return panel;
}
