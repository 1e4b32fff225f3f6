/**
 * One healthy cluster has three judges. For the first third of the time, two of them compare the pages with the servers.
 * Then each server is restarted. The third judges every finding, from start to end.
 */
import { setTimeout as observeFor } from 'node:timers/promises';
import { startTraffic } from '#scripts/fixture/traffic.ts';
import { workClient } from '#testing/findings/work-client.ts';
import * as healthy from '#testing/workloads/healthy.ts';
import { Shift } from '#testing/workloads/shift.ts';
import { afterServices } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { startWorld } from '#e2e/support/world.ts';
import { judgeFindings } from './quiet/findings.ts';
import { judgeLag, judgeMarks } from './quiet/pages.ts';

const minute = 60_000;
const minutes = Number(process.env['CONCLAVE_QUIET_MINUTES'] ?? 30);
const calmMinutes = Number(process.env['CONCLAVE_CALM_MINUTES'] ?? minutes / 3);

test('ordinary traffic, hard but healthy workloads and a rolling restart raise no false alarm', async ({ browser }) => {
  test.setTimeout((Math.max(minutes, calmMinutes) + 15) * minute);
  const { mqttListener, ...workloads } = healthy;
  const world = await startWorld({ extraConfig: mqttListener });
  afterServices(() => world.dispose());
  const { cluster } = world;
  const traffic = await startTraffic(cluster, { varies: true });
  afterServices(traffic.stop);
  const findings = await judgeFindings(cluster, minutes);
  afterServices(findings.close);
  const site = { cluster, app: await workClient(cluster, 3), shift: new Shift(), minute };
  afterServices(() => site.shift.end().finally(site.app.close));
  const idle = new Set(Object.keys(workloads));
  for (const [name, run] of Object.entries(workloads)) await run(site, () => idle.delete(name));
  await findings.markSemaphore();

  const verdicts = [await judgeLag(browser, world), await judgeMarks(browser, world)];
  await observeFor(calmMinutes * minute);
  await Promise.all(verdicts.map((conclude) => conclude()));

  await findings.restartEachServer();
  await findings.conclude();
  // The longest job takes seven minutes.
  if (minutes > 7) expect([...idle], 'workloads that did nothing').toEqual([]);
});
