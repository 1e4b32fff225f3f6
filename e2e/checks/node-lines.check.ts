/** What the README promises, on each supported line of Node. Each gets a copy of the source, without packages or builds. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from '@playwright/test';
import { waitFor } from '../../scripts/cluster/wait.mjs';
import { ensureNatsServer } from '../../scripts/nats-server/ensure.mjs';
import { newestLine } from '../../scripts/nats-server/lines.mjs';
import { root } from '../../scripts/setup/run.mjs';
import { demoCluster } from '../../src/testing/scripted-server/demo-cluster';
import { startScriptedServer } from '../../src/testing/scripted-server/scripted-server';
import { openDemo, verdictOf } from '../support/demo';
import { outputOf } from '../support/programs';
import { scriptedLogin } from '../support/scripted';
import { afterServices, stopServices } from '../support/service';

const patient = { timeout: 120_000 };
/** What the npm and the test runner around this check have set. */
const ofThisRun = /^(npm_|CONCLAVE_|PW_|PLAYWRIGHT_TEST|TEST_|FORCE_COLOR$|CI$|NODE$|NODE_OPTIONS$)/;

test.afterEach(stopServices);

async function freshCopy(programs: string) {
  const folder = mkdtempSync(join(tmpdir(), 'conclave-node-'));
  const files = await outputOf('git', '-C', root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard');
  for (const file of files.split('\0').filter((one) => one !== '' && existsSync(join(root, one))))
    cpSync(join(root, file), join(folder, file));
  const env = {
    ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !ofThisRun.test(name))),
    PATH: `${programs}${delimiter}${process.env['PATH']}`,
    NATS_SERVER: (await ensureNatsServer({ line: newestLine })).path,
  };
  const options = { cwd: folder, env };
  return {
    folder,
    run: async (program: string, ...args: string[]) => {
      const ended = promisify(execFile)(program, args, { ...options, maxBuffer: 2 ** 26 });
      const fail = (error: Error & { stdout: string }) =>
        Promise.reject(new Error(`${error.message}\n${error.stdout}`));
      return (await ended.catch(fail)).stdout.trim();
    },
    /** Runs `use` with the output up to `ready`, and then interrupts the program as a terminal does. */
    whileRunning: async (words: readonly string[], ready: RegExp, use: (output: string) => Promise<void>) => {
      const child = spawn(words[0]!, words.slice(1), { ...options, detached: true });
      const closed = once(child, 'close');
      let output = '';
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += String(chunk)));
      try {
        await waitFor(() => ready.test(output) || child.exitCode !== null, {
          what: words.join(' '),
          timeoutMs: 300_000,
        });
        await use(output);
      } finally {
        if (child.exitCode === null) process.kill(-child.pid!, 'SIGINT');
        await closed;
      }
      expect(output.match(/^.*(\w+Warning|Internal error).*$/gm)).toBeNull();
    },
  };
}

for (const [line, programs] of JSON.parse(process.env['NODE_LINES'] ?? '[]') as [string, string][]) {
  test(`Node ${line}`, async ({ page }) => {
    const { folder, run, whileRunning } = await freshCopy(programs);
    afterServices(() => rmSync(folder, { recursive: true }));
    const version = await run('node', '--version');
    expect(version).toMatch(`v${line}.`);
    console.log(`${version}: ${(await run('npm', 'test')).split('\n').at(-1)}`);

    await whileRunning(['npm', 'start', '--', '--port', '0'], /^Service: .*\n/m, async (output) => {
      await openDemo(page, output);
      await expect(verdictOf(page)).toHaveText('Healthy', patient);
    });

    const packed = (await run('npm', 'pack', '--silent')).split('\n').at(-1)!;
    await run('npm', 'install', '--global', '--prefix', join(folder, 'installed'), join(folder, packed));
    const server = await startScriptedServer({ cluster: demoCluster(), login: scriptedLogin });
    afterServices(() => server.close());
    writeFileSync(join(folder, 'nats.json'), JSON.stringify({ url: server.urls.join(), ...scriptedLogin }));
    const conclave = [join(folder, 'installed/bin/conclave'), '--context=./nats.json', '--state=state', '--port=0'];
    await whileRunning(conclave, /opens once/, async (output) => {
      await page.goto(/Conclave is ready: (\S+)/.exec(output)![1]!);
      await expect(page.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live', patient);
    });
  });
}
