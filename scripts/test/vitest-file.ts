/** Runs before each test file: keeps the servers' logs of a failure, and resets stubs so that nothing leaks into the next file. */
import { setImmediate } from 'node:timers/promises';
import { afterAll, vi, type RunnerTask } from 'vitest';
import { releaseLogs } from '#scripts/cluster/kept-logs.ts';

// A runner that is interrupted leaves its workers running, and with them their servers. Vitest disables `process.exit`.
const end = () => process.kill(process.pid, 'SIGKILL');
process.on('disconnect', end);

const testingLibrary = 'document' in globalThis ? await import('@testing-library/react') : null;
// A busy machine can stall for longer than the default of 1 s.
testingLibrary?.configure({ asyncUtilTimeout: 30_000 });

const hasFailed = (task: RunnerTask): boolean =>
  task.result?.state === 'fail' || ('tasks' in task && task.tasks.some(hasFailed));

afterAll(async ({}, file) => {
  process.off('disconnect', end);
  releaseLogs(hasFailed(file) ? `test-results/servers/${file.name}` : null);
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.useRealTimers();
  testingLibrary?.cleanup();
  // Libraries leave elements there too, such as the one in which Recharts measures texts.
  if (testingLibrary) document.body.replaceChildren();
  // React may have scheduled effects, which need the window that is removed after a process's last file.
  await setImmediate();
});
