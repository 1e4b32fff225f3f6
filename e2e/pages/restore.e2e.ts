import { mkdirSync, writeFileSync } from 'node:fs';
import { recordedBackup } from '#testing/backups.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { goTo, openHealthy } from '#e2e/support/console.ts';
import { expect, test } from './test.ts';

test('a nats CLI account backup folder can be dropped, and one of its backups selected', async ({
  page,
  start,
}, info) => {
  const folder = info.outputPath('all');
  const { reply, data } = recordedBackup('2.15.1');
  mkdirSync(`${folder}/SHELF`, { recursive: true });
  writeFileSync(`${folder}/SHELF/backup.json`, JSON.stringify(reply));
  writeFileSync(`${folder}/SHELF/stream.arc.s2`, data);
  // What the CLI leaves behind when the server refuses to back up a memory stream.
  mkdirSync(`${folder}/MEM`);
  writeFileSync(`${folder}/MEM/backup.json`, '');
  writeFileSync(`${folder}/MEM/stream.tar.s2`, '');

  await openHealthy(page, await start(demoCluster()), 'overview');
  await goTo(page, 'restore?account=APP');
  const box = (await page.getByTestId('restore-file').boundingBox())!;
  const session = await page.context().newCDPSession(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) {
    const at = { x: box.x + 20, y: box.y + 20 };
    await session.send('Input.dispatchDragEvent', {
      type,
      ...at,
      data: { items: [], files: [folder], dragOperationsMask: 1 },
    });
  }
  const choice = page.getByLabel('Stream to restore (2 backups found)');
  await choice.selectOption('all/MEM');
  await expect(page.getByRole('alert')).toContainText('did not finish this backup');
  await choice.selectOption('all/SHELF');
  await expect(page.getByTestId('restore-holds')).toContainText('SHELF');
  await expect(page.getByRole('alert')).toHaveCount(0);
});
