import { describe, expect, it } from 'vitest';
import { serverName } from '#domain/base/ids.ts';
import { localMs } from '#domain/base/time.ts';
import { lacksMessages, restartedSince } from './restarted-replicas.ts';

type Held = readonly [messages: number, lastSeq: number] | null;

/** What n1, n2 and n3 report. */
const read = (...held: readonly Held[]) =>
  ({
    replicas: held.map((one, at) => ({ server: `n${at + 1}`, state: one && { messages: one[0], lastSeq: one[1] } })),
  }) as unknown as Parameters<typeof lacksMessages>[1];

describe('the replica on n3', () => {
  const whole = [95, 95] as const;
  it.for([
    { what: 'has discarded old messages', own: [11, 95] },
    { what: 'is empty', own: [0, 0] },
    { what: 'is not running', own: null },
  ] as const)('lacks messages if it $what', ({ own }) => {
    const reading = read(whole, whole, own);
    expect(lacksMessages(serverName('n3'), reading, reading)).toBe(true);
    expect(lacksMessages(serverName('n1'), reading, reading)).toBe(false);
  });

  it('lacks nothing if it only reports before the others while messages are stored', () => {
    const [earlier, later] = [read(whole, whole, [90, 90]), read([110, 110], [110, 110], [100, 100])];
    expect(lacksMessages(serverName('n3'), earlier, later)).toBe(false);
  });

  it('lacks nothing if it only reports after the others while messages are removed', () => {
    const [earlier, later] = [read(whole, whole, [90, 95]), read([85, 95], [85, 95], [80, 95])];
    expect(lacksMessages(serverName('n3'), earlier, later)).toBe(false);
  });
});

it('takes a server for restarted if it has started since, is a new process, or does not respond', () => {
  const steady = { upSince: 500 };
  const servers = new Map(
    Object.entries({
      steady,
      started: { ...steady, upSince: 1500 },
      newProcess: { ...steady, isStartOutdated: true },
      silent: steady,
      onlyNamedByLeaders: { isByLeaders: true },
    }),
  );
  const model = { servers } as unknown as Parameters<typeof restartedSince>[0];
  const names = [...servers.keys(), 'unknown'].map(serverName);
  const answered = new Set(names.slice(0, 3));
  expect(restartedSince(model, names, localMs(1000), answered)).toEqual(['started', 'newProcess', 'silent']);
});
