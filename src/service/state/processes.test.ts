import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { temporaryFolder } from '#testing/state-folder.ts';
import { openStateFolder, runningAt } from './state-folder.ts';

const outDir = mkdtempSync(join(tmpdir(), 'state-holder-'));

beforeAll(async () => {
  const ssr = fileURLToPath(new URL('../../testing/state-holder.ts', import.meta.url));
  await build({
    configFile: false,
    publicDir: false,
    logLevel: 'silent',
    ssr: { noExternal: true },
    build: { ssr, outDir, rolldownOptions: { output: { entryFileNames: 'holder.mjs' } } },
  });
  chmodSync(outDir, 0o755);
});
afterAll(() => rmSync(outDir, { recursive: true }));

/** Starts a process that is ready to open the folder. */
async function holder(path: string, task = '') {
  const child = spawn(process.execPath, [join(outDir, 'holder.mjs'), path, task], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(child, 'exit');
  const kill = async () => {
    child.kill('SIGKILL');
    await exited;
  };
  onTestFinished(kill);
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  /** `null` after the last line. */
  const next = async () => JSON.parse((await lines.next()).value ?? 'null') as string | null;
  expect(await next()).toBe('ready');
  const open = () => {
    child.stdin.write('open\n');
    return next();
  };
  return { pid: child.pid, open, next, kill };
}

describe('a state folder and other processes', () => {
  it.each([
    ['a short path', 'state'],
    ['a path too long for a socket', 'long'.repeat(50)],
  ])('names the process that holds %s, and is free once that is killed', async (_what, name) => {
    const path = join(temporaryFolder(), name);
    const first = await holder(path);
    expect(await first.open()).toBe('open');
    expect(await runningAt(path)).toBe('http://127.0.0.1:7000');
    expect(await openStateFolder(path, expect.unreachable)).toMatchObject({
      error: { problem: expect.stringContaining(`(process ${first.pid}, at http://127.0.0.1:7000)`) as string },
    });
    await first.kill();
    expect(await runningAt(path)).toBeNull();
    const second = await openStateFolder(path, expect.unreachable);
    if (!second.ok) throw new Error(second.error.problem);
    await second.value.close();
    expect(readdirSync(path).sort()).toEqual(['audit', 'conclave-state.json', 'inventory']);
  });

  it('goes to exactly one of several that start at once, whether it is new or its holder was killed', async () => {
    const path = join(temporaryFolder(), 'state');
    for (const state of ['new', 'left by a killed process']) {
      const all = await Promise.all([1, 2, 3].map(() => holder(path)));
      const results = await Promise.all(all.map(({ open }) => open()));
      const winner = all[results.indexOf('open')];
      const refusal = expect.stringContaining(`(process ${winner?.pid},`) as string;
      expect(
        results.filter((result) => result !== 'open'),
        state,
      ).toEqual([refusal, refusal]);
      await Promise.all(all.map(({ kill }) => kill()));
    }
  });

  it('has every audit entry that a killed process was told is written', async () => {
    const path = temporaryFolder();
    const writer = await holder(path, 'audit');
    await writer.open();
    const confirmed: string[] = [];
    for (let id = await writer.next(); id !== null; id = await writer.next()) {
      if (confirmed.push(id) === 10) await writer.kill();
    }
    const opened = await openStateFolder(path, () => undefined);
    if (!opened.ok) throw new Error(opened.error.problem);
    const loaded = await opened.value.stores.audit.load('~A');
    await opened.value.close();
    expect(confirmed.length).toBeGreaterThanOrEqual(10);
    // A fast writer may have got further than a load goes back.
    expect(loaded.map(({ id }) => id)).toEqual(expect.arrayContaining(confirmed.slice(-900)));
  });

  it('is refused if the user may not write to it', async () => {
    const path = temporaryFolder();
    chmodSync(path, 0o555);
    expect(await (await holder(path, 'unprivileged')).open()).toContain('is not writable: permission denied');
  });

  it('may be the root of a fresh volume that belongs to someone else', async () => {
    const path = temporaryFolder();
    mkdirSync(join(path, 'lost+found'));
    chmodSync(path, 0o777);
    expect(await (await holder(path, 'unprivileged')).open()).toBe('open');
  });
});
