// @vitest-environment jsdom
import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { openConsole, pass } from '#testing/console.tsx';
import { generateCluster } from '#testing/scripted-server/cluster.ts';

/** Makes one server's replies to a request cost 15 s of the budget, and counts them. */
async function opened(path: string, request: RegExp) {
  const replies = { count: 0, padding: ' '.repeat(15 * 64 * 1024) };
  await openConsole(
    { flows: {}, commands: null },
    generateCluster({ servers: 1, streams: 1, accounts: 2 }),
    path,
    (subject, json) => {
      if (!request.test(subject)) return json;
      replies.count += 1;
      return { ...(json as object), padding: replies.padding };
    },
    { pollBudget: { kibPerSecond: 64, timePercent: 30, storedKibPerMinute: 64 } },
  );
  const countWithin = async (seconds: number) => {
    const before = replies.count;
    for (let passed = 0; passed < seconds; passed += 5) await pass(5000);
    return replies.count - before;
  };
  await countWithin(15);
  return { replies, countWithin };
}

it.each([
  ['clients', /CONNZ$/],
  ['accounts', /ACCOUNT\.PING\.STATZ$/],
])('polls the %s less often while they exceed the budget, and says so', async (path, request) => {
  const { replies, countWithin } = await opened(path, request);
  expect(await countWithin(40)).toBe(1);
  expect(screen.queryByText(/Updated every 35\ss/)).not.toBeNull();
  replies.padding = '';
  await countWithin(35);
  expect(await countWithin(20)).toBe(4);
  expect(screen.queryByText(/Updated every/)).toBeNull();
});

it('polls the accounts for findings half as often as that', async () => {
  const { countWithin } = await opened('servers', /ACCOUNT\.PING\.STATZ$/);
  expect(await countWithin(100)).toBe(1);
});
