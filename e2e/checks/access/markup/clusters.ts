import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { makeTemporaryFolder } from '#scripts/cluster/folder.ts';
import { launchService } from '#scripts/service/process.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { chooseTriage } from '#e2e/support/action-menu.ts';
import { afterServices } from '#e2e/support/service.ts';
import { expect } from '#e2e/support/test.ts';
import { addToReplies } from './replies.ts';
import { marked, textsOf, type Witness } from './witness.ts';

/** A cluster's label is the name of its context's file, which cannot contain a slash. */
const labelOf = (text: string) => marked(text.replaceAll('/', '_'), 'label');

/** Serves a cluster for each text, in which one server is configured differently. Returns the address to open. */
async function serveClusters(texts: readonly string[]) {
  const folder = makeTemporaryFolder();
  afterServices(() => rmSync(folder, { recursive: true }));
  const file = (name: string, content: string) => {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  };
  const contexts: string[] = [];
  for (const text of texts) {
    const shape = { name: marked(text, 'listed'), servers: ['n1', 'n2', text], streams: 0, accounts: 1 };
    const server = await startScriptedServer({ cluster: generateCluster(shape) });
    afterServices(() => server.close());
    addToReplies(server, '$SYS.REQ.SERVER.*.VARZ', { data: () => ({ feature_flags: { [text]: true } }) }, text);
    const context = JSON.stringify({ url: server.urls[0], user: 'admin', password: 'none' });
    contexts.push('--context', file(`${labelOf(text)}.json`, context));
  }
  const code = 'code-of-this-test-run-for-markup';
  const service = await launchService([
    ...contexts,
    ...['--config', file('config.json', JSON.stringify({ thresholds: { 'rollout-for': '0s' } }))],
    ...['--code-file', file('code', code), '--state', join(folder, 'state')],
    ...['--pages', demoBuild.directory, '--port', '0'],
  ]);
  afterServices(() => service.stop('SIGKILL'));
  return `${service.url}/#code=${code}`;
}

/** Shows two or more texts in the switch between clusters, and in a finding that takes 20 s to be raised. */
export async function showClusters(page: Page, witness: Witness, texts: readonly string[]): Promise<void> {
  await page.goto(await serveClusters(texts));
  const [finding, guide] = [page.getByTestId('finding'), page.getByTestId('incident-guide')];
  const links = page.getByRole('navigation', { name: 'Clusters' }).getByRole('link');
  for (const text of texts) {
    await page.getByRole('button', { name: /^Switch cluster/ }).click();
    await witness.reads(text, 'clusterLabel', textsOf(links), labelOf(text));
    await witness.reads(text, 'listedCluster', textsOf(links), marked(text, 'listed'));
    await links.filter({ hasText: labelOf(text) }).click();
    await witness.reads(text, 'labelInTitle', () => page.title(), labelOf(text));

    await expect(finding).toBeVisible({ timeout: 90_000 });
    await witness.reads(text, 'findingTitle', textsOf(finding), `${text} is configured differently`);
    await witness.reads(text, 'featureFlag', textsOf(finding), `feature_flags.${text} is true`);
    await finding.getByRole('link').click();
    await chooseTriage(guide, 'Mute…');
    await page.getByLabel('Reason').fill(marked(text, 'muteReason'));
    await page.keyboard.press('Enter');
    await witness.sees(text, guide, 'muteReason');
  }
}
