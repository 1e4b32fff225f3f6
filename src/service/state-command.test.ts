import { cpSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { releasedPath } from '#testing/second-release.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { readStateCommand, runStateCommand } from './state-command.ts';
import { HistoryFiles } from './state/history-files.ts';
import { activityPart } from './state/history-parts.ts';
import { openStateFolder } from './state/state-folder.ts';
import { storedClusters } from './state/stored-clusters.ts';

const [before, current] = ['a6252c80', '31443134'];
const warn = (text: string) => expect.fail(text);

/** By default, of a cluster that the second release took for another one after a rebuild. */
function released(name = 'state/clusters/staging') {
  // The audit log is kept for a year.
  vi.setSystemTime('2026-12-31');
  onTestFinished(() => void vi.useRealTimers());
  const folder = temporaryFolder();
  cpSync(releasedPath(name), folder, { recursive: true });
  const run = async (adopt: string | null = null) => {
    const result = await runStateCommand({ kind: 'state', adopt }, folder, warn);
    return result.ok ? result.value : result.error.problem;
  };
  const row = async (id: string) => {
    const [, , , audit, list, mark] = (await run())
      .split('\n')
      .find((line) => line.startsWith(id))!
      .split(/ {2,}/);
    const { key } = (await storedClusters(folder)).find((one) => one.name.endsWith(id))!;
    const activity = await new HistoryFiles(join(folder, 'history'), warn).read(key, activityPart);
    return { audit: Number(audit), list, events: activity!.items.length, isCurrent: mark === 'current' };
  };
  return { folder, run, row };
}

it('gives the current cluster the list, audit log and activity from before its rebuild, once', async () => {
  const { run, row } = released();
  const [old, own] = [await row(before), await row(current)];
  expect(own).toMatchObject({ list: 'no list', isCurrent: true });
  expect(Math.min(old.audit, old.events, Number(old.list))).toBeGreaterThan(0);
  await run(before);
  await run(before);
  expect(await row(current)).toEqual({
    audit: old.audit + own.audit,
    events: old.events + own.events,
    list: old.list,
    isCurrent: true,
  });
  expect(await row(before)).toEqual(old);
});

it('the state is still the current one if clusters.json has lost it', async () => {
  const { folder, row } = released('state');
  const listed = await row('6838c584');
  expect(listed.isCurrent).toBe(true);
  writeFileSync(join(folder, 'clusters.json'), '[]');
  expect(await row('6838c584')).toEqual(listed);
});

it('refuses an unknown id, the current one, and a folder that is in use', async () => {
  const { folder, run } = released();
  expect(await run('nothing')).toContain('has no state with this id');
  expect(await run(current)).toBe('This is the current state already.');
  expect(readStateCommand(['state', 'adopt'])).toMatchObject({ ok: false });
  const service = await openStateFolder(folder, warn);
  onTestFinished(() => (service.ok ? service.value.close() : undefined));
  expect(await run(before)).toMatch(/in use|is using/);
});
