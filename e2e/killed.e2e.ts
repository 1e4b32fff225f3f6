import { openHealthy, serverRow } from './support/console.ts';
import { after, recordMarks } from './support/marks.ts';
import { expect, test } from './support/test.ts';
import { startWorld } from './support/world.ts';

/** Milliseconds. `npm run bench` measures the actual time. */
const greenAtMost = 10_000;

test('a server killed with SIGKILL is no longer shown as healthy within 10 s', async ({ page }) => {
  const world = await startWorld({ fill: false });
  try {
    await openHealthy(page, world);
    const row = serverRow(page, 'n3');
    await expect(row).toHaveAttribute('data-state', 'ok');
    const marks = await recordMarks(page, '[data-testid="server-row"]', 'data-server', ['data-state']);
    const killedAt = Date.now();
    await world.cluster.kill('n3');
    await expect(row).not.toHaveAttribute('data-state', 'ok', { timeout: 6 * greenAtMost });
    const [lost] = after(await marks.entries(), 'n3', killedAt);
    expect(lost!.at - killedAt).toBeLessThanOrEqual(greenAtMost);
  } finally {
    await world.dispose();
  }
});
