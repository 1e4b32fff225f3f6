/** Watches while up to 100,000 messages a second are published. */
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { JobUpdate } from '#domain/account/client-queries.ts';
import type { SubjectWatchReport } from '#domain/live-subjects/watch.ts';
import type { Visitor } from '#e2e/support/operations.ts';
import { afterServices } from '#e2e/support/service.ts';
import { expect, test } from '#e2e/support/test.ts';
import { alpha, keyIn, serviceMark, startTwoAccounts } from '#e2e/support/two-accounts.ts';
import { flood, floodRate, floodSeconds, sentToWatches } from './flood.ts';

const published = floodRate * floodSeconds;
const query = <Value>(page: Visitor, name: string, args: unknown) => page.value<Value>('accountQuery', { name, args });

async function startTenants() {
  const world = await startTwoAccounts(newestLine);
  afterServices(() => world.stop());
  return world;
}

test('a tenant with as many flooded watches as its budget allows', async () => {
  const world = await startTenants();
  const openPage = () => world.visitFrame({ account: alpha.account });
  const order = { kind: 'watch', args: { account: alpha.account, subject: 'readings.>', duration: 300_000 } };
  const start = async () => {
    const tenant = await openPage();
    return { tenant, job: await query<number>(tenant, 'startJob', order) };
  };
  const jobs = await Promise.all(Array.from({ length: 5 }, start));
  await expect(start()).rejects.toThrow('overBudget');
  await expect.poll(async () => (await sentToWatches(world.cluster)).length).toBe(jobs.length);

  const subjects = new Set<string>();
  const follow = async ({ tenant, job }: (typeof jobs)[number]) => {
    for (let after = 0, listed = 0, newest = 0; ;) {
      const update = await query<JobUpdate>(tenant, 'readJob', { job, after });
      const { received, dropped, withheld, isOverrun, messages } = update.report as SubjectWatchReport;
      expect(Buffer.concat(tenant.received.splice(0)).includes(serviceMark)).toBe(false);
      tenant.messages.length = 0;
      for (const { subject } of messages) subjects.add(subject.split('.')[0]!);
      // The last report of a job can repeat the messages of the one before.
      listed += messages.filter(({ number }) => number > newest).length;
      [after, newest] = [update.revision, messages.at(-1)?.number ?? newest];
      if (update.end === null && received - withheld < published) continue;
      expect(listed + dropped + withheld).toBe(received);
      // Together they may be more than the service can count. A watch then ends, and says so.
      expect(isOverrun || listed + dropped === published).toBe(true);
      return;
    }
  };
  await Promise.all([...jobs.map(follow), flood(world.cluster)]);
  expect(world.service.output()).not.toMatch(/Lost the connection|Reconnected|Internal error/);
  expect([...subjects]).toEqual(['readings']);
});

test('a tenant is not shown the service’s requests to JetStream', async () => {
  const world = await startTenants();
  const tenant = await world.visitFrame({ account: alpha.account });
  const args = { account: alpha.account, subject: '$JS.>', duration: 300_000 };
  const job = await query<number>(tenant, 'startJob', { kind: 'watch', args });
  const read = async () => (await query<JobUpdate>(tenant, 'readJob', { job, after: 0 })).report as SubjectWatchReport;
  await expect
    .poll(async () => {
      // This request and its advisory name the service's user.
      await query(tenant, 'streamConfig', { stream: keyIn(alpha.account, 'shared') });
      return (await read()).withheld;
    })
    .toBeGreaterThan(0);
  expect((await read()).messages).toEqual([]);
  expect(Buffer.concat(tenant.received).includes(serviceMark)).toBe(false);
});
