import { expect, type Page } from '@playwright/test';
import { consumerPlace, streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import { isProblem, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { goTo } from '#e2e/support/console.ts';
import { openDemo, openPanel, test } from '#e2e/support/demo.ts';
import { screens } from '#e2e/support/screens.ts';
import { watchDemo } from '#e2e/support/watch-demo.ts';

/** Each fault's button, and the finding that it raises. */
const faults = [
  ['Kill n3', 'serverSilent'],
  ['Freeze n3', 'serverSilent'],
  ['Slow down the worker', 'consumerBehind'],
  ['Send the message', 'ackFloorStuck'],
  ['Damage a replica', 'replicasDiffer'],
] as const;

/** They have no headline about the cluster. The preview of a wall is another document. */
const isForm = (path: string) => /create\/|\/edit$|\/publish$|\/fetch$|^restore$|^walls$/.test(path);

function streamPath(key: StreamKey): string {
  const { account, name } = streamPlace(key);
  return `streams/${account}/${name}`;
}

function pagesOf(subject: FindingSubject): readonly string[] {
  if (subject.kind === 'server') return [`servers/${subject.server}`];
  if (subject.kind === 'stream') return [streamPath(subject.stream), `${streamPath(subject.stream)}/replicas`];
  if (subject.kind !== 'consumer') return [];
  const { stream, name } = consumerPlace(subject.consumer);
  return [`${streamPath(stream)}/consumers/${name}`];
}

/** An early warning leaves the cluster healthy, but not the thing that it names. */
function concerns({ code, severity, subjects }: Finding, path: string): boolean {
  if (path === 'overview') return severity !== 'P3';
  if (path === 'lag') return code === 'replicasDiffer' || code === 'streamReduced';
  if (path === 'report') return true;
  return subjects.flatMap(pagesOf).includes(path);
}

const openFindings = (incidents: readonly Incident[]) =>
  incidents
    .filter(isProblem)
    .flatMap(({ findings }) => findings)
    .filter(({ phase, severity }) => phase === 'open' && severity !== 'advice');

/** The headlines that call their subject healthy, and the rows that call it broken. */
function readPage(page: Page, path: string) {
  // A stream or a consumer consists of its replicas. A server is not broken because one of its streams is.
  const rows = path.startsWith('streams/') ? '[data-testid="copy-row"]' : path.startsWith('servers/') ? 'h1' : '*';
  return page.getByRole('main').evaluate((main, within) => {
    const headlines =
      'h1, header p, header + p, [data-testid$="-headline"], [data-testid="raft-summary"], [data-testid="consumer-pace"]';
    const wording = /Healthy|in sync\.|fully replicated|Every check has passed|consumer is keeping up[.:]|are up\./;
    const isHealthy = (one: Element) =>
      one.querySelector('[data-mark="ok"]') !== null ||
      (wording.test(one.textContent) && !/unknown whether/.test(one.textContent));
    const marks = [...main.querySelectorAll(`${within} :is([data-mark="warn"], [data-mark="crit"])`)];
    const isLoading = main.querySelector('h1') === null || main.querySelector('.appear-late[role="status"]') !== null;
    return {
      isLoading,
      healthy: [...main.querySelectorAll(headlines)].filter(isHealthy).map((one) => one.textContent),
      broken: marks.map((mark) => (mark.closest('[role="row"], li') ?? mark.parentElement)?.textContent),
    };
  }, rows);
}

for (const [cause, code] of faults)
  test(`after “${cause}”, no headline calls healthy what is broken`, { tag: '@verify' }, async ({ demo, page }) => {
    test.setTimeout(480_000);
    const output = await demo.start();
    const { engine, incidents } = await watchDemo(output);
    await openDemo(page, output);
    await (await openPanel(page, 'Faults')).getByRole('button', { name: cause }).click();
    await page.keyboard.press('Escape');
    const raised = await incidents.until((all) => openFindings(all).some((one) => one.code === code), code, 180_000);

    // The pages of what is broken come first, because an incident may end by itself.
    const named = openFindings(raised).flatMap(({ subjects }) => subjects.slice(0, 2).flatMap(pagesOf));
    for (const path of new Set([...named, ...screens.map(([one]) => one).filter((one) => !isForm(one))])) {
      await goTo(page, path);
      await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
      // The page and the second engine may be a poll apart, but a contradiction lasts as long as its fault.
      const contradiction = async () => {
        const { isLoading, healthy, broken } = await readPage(page, path);
        if (isLoading) return 'still loading';
        const open = openFindings(await incidents.until(() => true, 'the incidents'));
        const against = [...broken, ...open.filter((one) => concerns(one, path)).map((one) => one.code)];
        return healthy.length > 0 && against.length > 0 ? { healthy, against } : null;
      };
      await expect.configure({ soft: true }).poll(contradiction, { message: path }).toBeNull();
    }
    engine.close();
  });
