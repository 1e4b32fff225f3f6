import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import manifest from '../package.json' with { type: 'json' };
import { startCluster } from '#scripts/cluster/cluster.ts';
import { ensureNatsServer } from '#scripts/nats-server/ensure.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { launchService } from '#scripts/service/process.ts';
import { root } from '#scripts/setup/run.ts';
import { expectCleanInBothThemes } from './support/axe.ts';
import { serverRow } from './support/console.ts';
import { pack } from './support/package.ts';
import { expect, test } from './support/test.ts';

let copy: string;
let paths: readonly string[];
const read = (path: string) => readFileSync(join(copy, path), 'utf8');

test.beforeAll(async () => {
  copy = mkdtempSync(join(tmpdir(), 'conclave-package-'));
  paths = (await pack('--dry-run')).files.map(({ path }) => path);
  for (const path of paths) cpSync(join(root, path), join(copy, path));
});
test.afterAll(() => rmSync(copy, { recursive: true, force: true }));

test('the package holds the program, the pages and their licenses, and depends on nothing', () => {
  expect(paths.filter((path) => !/^dist\/(assets\/|manual\/|favicon-)/.test(path)).toSorted()).toEqual([
    'LICENSE',
    'README.md',
    'dist-service/conclave.js',
    'dist-service/licenses.txt',
    'dist/conclave-embed.d.ts',
    'dist/conclave-embed.js',
    'dist/conclave-embed.js.sri',
    'dist/config.json',
    'dist/embed.html',
    'dist/frame-init.js',
    'dist/index.html',
    'dist/licenses.txt',
    'dist/theme-init.js',
    'dist/wall-init.js',
    'dist/wall-offline.js',
    'dist/wall.html',
    'package.json',
  ]);
  expect(Object.keys(manifest).filter((key) => /dependencies$/i.test(key))).toEqual(['devDependencies']);
  // A library of the pages, one of their workers, a font and the styles.
  for (const name of ['react-dom', 'nats.ws', '@fontsource/ibm-plex-mono', 'tailwindcss'] as const)
    expect(read('dist/licenses.txt')).toContain(`${name} ${manifest.devDependencies[name]} (`);
  expect(read('dist-service/licenses.txt')).toContain(`ws ${manifest.devDependencies.ws} (MIT)\n\nCopyright`);
  expect(read(manifest.bin.conclave).split('\n', 1)).toEqual(['#!/usr/bin/env node']);
  // The program imports its name and version, and must not take the rest of package.json along.
  expect(read(manifest.bin.conclave).includes('devDependencies')).toBe(false);
});

test('the program and its manual work from the packed files alone', async ({ page, context }) => {
  const { path: binary } = await ensureNatsServer({ line: newestLine });
  const cluster = await startCluster({ binary, names: ['n1', 'n2', 'n3'], websocket: false });
  try {
    await cluster.waitUntilHealthy();
    const { user, password } = cluster.logins.admin;
    const server = `nats://127.0.0.1:${String(cluster.server('n1').clientPort)}`;
    const service = await launchService(
      ['--server', server, '--user', user, '--port', '0', '--state', join(copy, 'state')],
      { program: join(copy, manifest.bin.conclave), env: { NATS_PASSWORD: password, XDG_CONFIG_HOME: copy } },
    );
    try {
      await page.goto(service.oneTimeAddress);
      await expect(serverRow(page, 'n3')).toHaveAttribute('data-presence', 'answering');
      const opened = async (act: () => Promise<void>) => (await Promise.all([context.waitForEvent('page'), act()]))[0];

      const help = await opened(() => page.getByRole('link', { name: 'Help' }).click());
      await expect(help.getByRole('heading', { level: 1 })).toHaveText('Overview');
      await expect(help.getByRole('banner')).toContainText(manifest.version);
      await expect(help.getByRole('img').first()).not.toHaveJSProperty('naturalWidth', 0);
      await expectCleanInBothThemes(help);
      await help.close();

      await page.getByRole('button', { name: 'Jump to' }).click();
      await page.getByRole('combobox').fill('back up a stream');
      const backUp = await opened(() => page.getByRole('option', { name: /^Back up a stream\s*Manual/ }).click());
      await expect(backUp.locator(':target')).toHaveText('Back up a stream');
      await backUp.close();

      await cluster.kill('n3');
      await page.getByTestId('finding').getByRole('link').first().click({ timeout: 30_000 });
      const finding = await opened(() =>
        page.getByTestId('incident-guide').getByRole('link', { name: 'Manual' }).click(),
      );
      await expect(finding.locator(':target')).toHaveText(/^server[A-Z]/);
      await expect(finding.locator(':target')).toBeInViewport();
    } finally {
      await service.stop();
    }
  } finally {
    await cluster.dispose();
  }
});
