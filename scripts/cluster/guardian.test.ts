import { existsSync, rmSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { makeTemporaryFolder } from './folder.ts';
import { startGuardian } from './guardian.ts';
import { waitFor, within } from './wait.ts';

/** Signal 0 reaches a process until its parent has noticed that it exited. */
function isReaped(pid: number) {
  try {
    return !process.kill(pid, 0);
  } catch {
    return true;
  }
}

test('a guardian removes its folder when it ends', async () => {
  const folder = makeTemporaryFolder();
  await startGuardian(folder, 'remove').end();
  expect(existsSync(folder)).toBe(false);
});

test('ending a guardian that was killed does not wait for it', async () => {
  const folder = makeTemporaryFolder();
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const guardian = startGuardian(folder, 'keep');
  const pid = Number(guardian.pid);
  process.kill(pid, 'SIGKILL');
  await waitFor(() => isReaped(pid), { what: 'the guardian has exited' });
  await expect(within(guardian.end(), { what: 'the end', timeoutMs: 5_000 })).resolves.toBeUndefined();
});
