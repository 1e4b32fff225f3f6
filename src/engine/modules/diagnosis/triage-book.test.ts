import { expect, test } from 'vitest';
import { localMs, type DurationMs } from '#domain/base/time.ts';
import { FakeLinkClock } from '#testing/fakes/fake-link.ts';
import { TriageBook } from './triage-book.ts';

/** Whether a mute is reported as stored on a disk that takes this long to write. */
async function isStoredAfter(writeTime: DurationMs): Promise<boolean> {
  const clock = new FakeLinkClock();
  const documents = {
    read: () => Promise.resolve(null),
    write: () => new Promise<void>((resolve) => clock.after(writeTime, resolve)),
  };
  const book = new TriageBook({
    clock,
    documents: () => documents,
    onError: (error) => expect.unreachable(String(error)),
  });
  const now = clock.now();
  book.current(new Map(), now);
  const isStored = book.decide('cause', {
    ...{ reason: 'Maintenance', until: localMs(now + 3_600_000), by: null, at: now },
    ...({ kind: 'muted', severity: 'P2', count: 1, critical: [] } as const),
  });
  await clock.pass(60_000);
  return isStored;
}

test('a decision waits for a busy disk, but not for one that hangs', async () => {
  expect([await isStoredAfter(5000), await isStoredAfter(600_000)]).toEqual([true, false]);
});
