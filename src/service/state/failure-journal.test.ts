import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { FailureLedger } from '#domain/failures/ledger.ts';
import { failDisk } from '#testing/failing-disk.ts';
import { aFailure, failuresUpTo } from '#testing/failure-reports.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { FailureJournal } from './failure-journal.ts';

/** A ledger that is restored from the folder's journal, and saved to it. */
async function open(folder: string) {
  const [path, ledger] = [join(folder, 'failures.jsonl'), new FailureLedger()];
  const warnings: string[] = [];
  const journal = new FailureJournal(path, ledger, (text) => warnings.push(text));
  const save = () => journal.save();
  ledger.journal = { changed: journal.changed, dropped: journal.dropped, save };
  ledger.restore((await journal.read()) ?? []);
  const lines = () => readFileSync(path, 'utf8').split('\n').length - 1;
  const fail = (count: number) => failuresUpTo(count).forEach((report) => ledger.report(report));
  return { path, ledger, warnings, save, lines, fail };
}

it('gives back each message as it last was, and only adds to the file, also after a restart', async () => {
  const folder = temporaryFolder();
  const first = await open(folder);
  first.fail(3);
  await first.save();
  const { ledger, save, lines } = await open(folder);
  const [sent, dropped] = ledger.failures;
  const attempt = { run: 'r', outcome: 'stored', way: 'publish', via: sent!.stream, at: localMs(9), after: 0 } as const;
  ledger.change(sent!, { kept: 1, earlier: [0], attempt: { ...attempt, copy: 2n ** 60n, removes: null } });
  ledger.drop(dropped!);
  ledger.change(ledger.addReplayed(sent!.stream, 8, localMs(9), null), { attempt: { run: 'r', outcome: 'queued' } });
  await save();
  const last = await open(folder);
  expect([last.ledger.all, last.warnings, lines()]).toEqual([ledger.all, [], 7]);
});

it('is written anew when most of its lines are outdated, or when it was deleted', async () => {
  const folder = temporaryFolder();
  const { ledger, path, save, lines, fail } = await open(folder);
  fail(6000);
  await save();
  for (const message of ledger.failures.slice(1)) ledger.drop(message);
  await save();
  expect(lines()).toBe(2);
  rmSync(path);
  fail(2);
  await save();
  expect((await open(folder)).ledger.all).toEqual(ledger.all);
});

it('leaves out damaged lines, says so, and mends the file with the next change', async () => {
  const folder = temporaryFolder();
  const first = await open(folder);
  first.fail(2);
  await first.save();
  appendFileSync(first.path, '{"id":"x"}\n{"id":3,"consu');
  const second = await open(folder);
  expect([second.ledger.size, second.warnings]).toEqual([2, [expect.stringContaining('2 damaged lines')]]);
  second.ledger.report(aFailure(3));
  await second.save();
  expect(await open(folder)).toMatchObject({ ledger: { size: 3 }, warnings: [] });
});

it('sets aside the file of another version', async () => {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'failures.jsonl'), '{"version":2}\n');
  const { path, warnings } = await open(folder);
  expect([readFileSync(`${path}.unread`, 'utf8'), warnings.length]).toEqual(['{"version":2}\n', 1]);
});

it.each([3, 11_000])(
  'rejects while the disk is full, and saves what became of %i messages afterwards',
  async (count) => {
    const folder = temporaryFolder();
    const { ledger, save, fail } = await open(folder);
    fail(1);
    await save();
    const repair = failDisk(folder, 'ENOSPC');
    fail(count);
    for (const message of ledger.failures.slice(0, -2)) ledger.drop(message);
    await expect(save()).rejects.toThrow('ENOSPC');
    repair();
    await save();
    expect((await open(folder)).ledger.all).toEqual(ledger.all);
  },
);
