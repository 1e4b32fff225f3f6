import { expect, it } from 'vitest';
import { localMs, serverMs } from '#domain/base/time.ts';
import { processSince, streamSince } from './identity.ts';

/** Created at a time, with the messages between two sequences and two times. All times are in seconds. */
function stream(created: number | null, [firstSeq, lastSeq]: [number, number], [first, last]: [number, number]) {
  const times = { firstTime: serverMs(1000 * first), lastTime: serverMs(1000 * last) };
  const at = created === null ? null : serverMs(1000 * created);
  return { created: at, messages: lastSeq + 1 - firstSeq, firstSeq, lastSeq, ...times };
}

it.for([
  ['has taken more messages', stream(1, [1, 20], [10, 30]), 'same'],
  ['holds only newer messages', stream(1, [11, 20], [21, 30]), 'same'],
  ['was purged', stream(1, [11, 10], [0, 20]), 'same'],
  ['is read from another replica after a restore', stream(2, [1, 10], [10, 20]), 'same'],
  ['is read from a replica that dates a skipped message later', stream(1, [1, 10], [10, 23.2]), 'same'],
  ['was created again', stream(25, [1, 0], [0, 0]), 'replaced'],
  ['was created again and has passed its old end', stream(25, [15, 20], [26, 30]), 'replaced'],
  ['has started again in memory', stream(1, [1, 20], [26, 30]), 'replaced'],
  ['ends too early', stream(1, [1, 9], [10, 19]), 'unknown'],
  ['has no old message and no time of creation', stream(null, [11, 20], [21, 30]), 'unknown'],
] as const)('a stream that %s', ([, now, sameness]) => {
  expect(streamSince(stream(1, [1, 10], [10, 20]), now)).toBe(sameness);
});

it('a server is the same only if its start is known, and earlier', () => {
  const upSince = localMs(5);
  const servers = [
    { upSince },
    { upSince: localMs(15) },
    { upSince, isStartOutdated: true },
    { upSince: null },
    undefined,
  ] as const;
  expect(servers.map((server) => processSince(server, 10))).toEqual([
    'same',
    'replaced',
    'replaced',
    'unknown',
    'unknown',
  ]);
});
