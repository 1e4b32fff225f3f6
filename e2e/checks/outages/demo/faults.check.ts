import { expect } from '@playwright/test';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { goTo } from '#e2e/support/console.ts';
import { openDemo, openPanel, test, verdictOf } from '#e2e/support/demo.ts';
import { isProblem, watchDemo } from '#e2e/support/watch-demo.ts';

/** The tour kills a server. `within` is what the panel promises for the incident and for its end, in seconds. */
const faults = [
  { cause: 'Freeze n3', mend: 'Thaw n3', title: 'Freeze a server', code: 'serverSilent', of: 'n3', within: [10, 20] },
  {
    cause: 'Slow down the worker',
    mend: 'Restore its speed',
    title: 'Slow down a worker',
    code: 'consumerBehind',
    of: 'packing',
    within: [90, 60],
  },
  {
    cause: 'Send the message',
    mend: 'Fix the payment service',
    title: 'Send a message that always fails',
    code: 'ackFloorStuck',
    of: 'charging',
    within: [90, 60],
  },
  {
    cause: 'Damage a replica',
    mend: 'Restore the file',
    title: 'Damage a replica',
    code: 'replicasDiffer',
    of: 'CATALOG',
    within: [90, 120],
  },
] as const;

/** The panel says "about". */
const withSlack = (seconds: number) => (seconds * 1.5 + 10) * 1000;

test.use({ actionTimeout: 30_000 });

test('each fault of the panel raises its incident and no other, and mending it ends that', async ({ demo, page }) => {
  const output = await demo.start();
  const { engine, incidents } = await watchDemo(output);
  await openDemo(page, output);

  for (const { cause, mend, title, code, of, within } of faults)
    await test.step(title, async () => {
      const card = page.getByRole('dialog').getByRole('region', { name: title });
      const press = async (name: string, status: string) => {
        await openPanel(page, 'Faults');
        await card.getByRole('button', { name }).click();
        await expect(card.getByRole('status')).toHaveText(status);
        await card.getByRole('link').click();
      };
      const isOwn = ({ findings: [first] }: Incident) => first.code === code && first.subjects[0].name.endsWith(of);

      await press(cause, 'Active');
      const rows = await incidents.until((all) => all.filter(isProblem).some(isOwn), code, withSlack(within[0]));
      const own = rows.filter(isProblem).find(isOwn)!;
      expect(rows.filter((row) => isProblem(row) && row.phase === 'open').map(({ id }) => id)).toEqual([own.id]);
      // The page that the panel leads to shows the incident.
      await expect(page.getByRole('main').locator(`a[href*="incident="]`).first()).toBeVisible();

      await press(mend, 'Not active');
      await incidents.until((all) => !all.some(isProblem), `the end of ${code}`, withSlack(within[1]));
      await goTo(page, 'overview');
      await expect(verdictOf(page)).toHaveText('Healthy', { timeout: 30_000 });
    });
  engine.close();
});
