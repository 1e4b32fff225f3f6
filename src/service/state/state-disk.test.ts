import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { failDisk } from '#testing/failing-disk.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { releasedAuditLog } from '#testing/first-release.ts';
import { temporaryFolder } from '#testing/state-folder.ts';
import { browserTokens, oneTimeCodes } from '#service/access/secrets.ts';
import { Downloads } from '#service/files/downloads.ts';
import { openAddress } from '#service/open-address.ts';
import { takeLock } from './lock.ts';
import { replaceFile } from './replace-file.ts';
import { diskRetryPeriod } from './state-disk.ts';
import { openStateFolder, runningAt } from './state-folder.ts';

const url = 'http://127.0.0.1:7000';
const notes = { name: 'notes', version: 1 };
const patient = { timeout: 10_000 };
const now = () => localMs(Date.now());

async function open(path = temporaryFolder()) {
  const clock = fakeClock();
  const warnings: string[] = [];
  const opened = await openStateFolder(path, (text) => warnings.push(text), {
    now,
    after: (ms, run) => clock.after(ms, run),
  });
  if (!opened.ok) throw new Error(opened.error.problem);
  const state = opened.value;
  onTestFinished(() => state.close());
  state.announce(url);
  const recovers = async () => {
    await clock.advance(diskRetryPeriod);
    await expect.poll(state.fault, patient).toBeNull();
  };
  return { path, state, stores: state.stores, warnings, recovers };
}

async function usedFolder(): Promise<string> {
  const { path, state } = await open();
  await state.close();
  return path;
}

describe.each(['ENOSPC', 'EROFS'] as const)('a state folder whose disk fails with %s', (code) => {
  it('lets people sign in and out, and saves both later', async () => {
    const { path, state, warnings, recovers } = await open();
    const tokens = browserTokens(path);
    const earlier = await tokens.issue('viewer');
    const repair = failDisk(path, code);
    const [kept, ended] = [await tokens.issue('operator'), await tokens.issue('operator')];
    expect(await Promise.all([earlier, ended, ended].map((one) => tokens.useUp(one)))).toEqual([true, true, false]);
    const valid = () => Promise.all([earlier, kept, ended].map((one) => tokens.noteOf(one)));
    expect(await valid()).toEqual([null, 'operator', null]);
    expect(state.fault()).toBe(code);
    repair();
    await recovers();
    await state.close();
    expect(await valid()).toEqual([null, 'operator', null]);
    expect(warnings).toEqual([expect.stringContaining(code), expect.stringContaining('can be written again')]);
  });

  it('takes a code from "conclave open"', async () => {
    const { path } = await open();
    failDisk(path, code);
    const address = await openAddress({ state: path, role: 'viewer' }, {});
    const [, secret = ''] = address.ok ? address.value.split('#code=') : [];
    await expect.poll(() => oneTimeCodes(path).noteOf(secret), patient).toContain('viewer');
  });

  it('writes documents and audit entries at a stop right after the repair', async () => {
    const { path, state, stores } = await open();
    const entry = { ...releasedAuditLog[0]!, at: now() };
    const repair = failDisk(path, code);
    await stores.documents.write('~A', notes, 'old');
    await stores.documents.write('~A', notes, 'new');
    expect(await stores.documents.read('~A', notes)).toBe('new');
    await expect(stores.audit.put('~A', entry)).rejects.toThrow(code);
    repair();
    await state.close();
    const next = await open(path);
    expect(await next.stores.documents.read('~A', notes)).toBe('new');
    expect(await next.stores.audit.load('~A')).toEqual([entry]);
  });

  it('opens, identifies a cluster despite a damaged file, and is locked once it can be', async () => {
    const path = await usedFolder();
    writeFileSync(join(path, 'clusters.json'), '[{');
    const repair = failDisk(path, code);
    const { state, stores, recovers } = await open(path);
    expect(state.fault()).toBe(code);
    const cluster = { store: '~A', clusters: [], runs: [], seenAt: now(), inherited: false };
    expect(await stores.clusters.settle(() => cluster)).toMatchObject({ store: '~A' });
    repair();
    await recovers();
    expect(await runningAt(path)).toBe(url);
    expect(readFileSync(join(path, 'clusters.json'), 'utf8')).toContain('~A');
  });

  it('is refused if it is new, or in use', async () => {
    const [fresh, { path }] = [temporaryFolder(), await open()];
    const repair = failDisk(fresh, code);
    await expect(open(fresh)).rejects.toThrow('is not writable');
    repair();
    failDisk(path, code);
    await expect(open(path)).rejects.toThrow('in use');
  });
});

it('a service that started without the lock never writes after another has had it', async () => {
  const path = await usedFolder();
  const repair = failDisk(path, 'EROFS');
  await open(path);
  repair();
  const other = await takeLock(path, { url: () => null, onMessage: () => undefined });
  await expect(replaceFile(join(path, 'file'), '')).rejects.toThrow('another service');
  if (other.ok) await other.value();
  await expect(replaceFile(join(path, 'file'), '')).rejects.toThrow('another service');
});

it('downloads work once a disk that was read-only at the start is repaired', async () => {
  const folder = join(temporaryFolder(), 'downloads');
  const repair = failDisk(folder, 'EROFS');
  const downloads = await Downloads.open({ folder, clock: fakeClock(), warn: () => undefined });
  repair();
  expect(await downloads.openDownload('operator').finish()).toMatchObject({ ok: true });
});

it('a stop names the file of a sign-out that could not be saved', async () => {
  const { path, state, warnings } = await open();
  const token = await browserTokens(path).issue();
  failDisk(path, 'EROFS');
  await browserTokens(path).useUp(token);
  await state.close();
  expect(warnings.at(-1)).toContain(`Remove ${join(path, 'access', 'browsers')}`);
  expect(warnings.join()).not.toContain(token);
});
