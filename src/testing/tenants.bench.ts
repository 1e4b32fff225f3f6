import { expect, test } from 'vitest';
import { report } from '#scripts/test/bench-results.ts';
import { accountId } from '#domain/base/ids.ts';
import { ModelHost } from '#engine/session/model-host.ts';
import { tenantOf } from '#engine/tenant/tenants.ts';
import { heldSession, recordingPage } from './engine/held-session.ts';
import { fakeClock } from './fakes/fake-clock.ts';
import { held } from './held-memory.ts';
import { generateCluster } from './scripted-server/cluster.ts';

const [streams, accounts, seconds] = [10_000, 50, 30];

test('processor time and memory of the models, without tenants and with one for every account', async () => {
  const clock = fakeClock(1_800_000_000_000);
  const shape = { servers: 9, streams, accounts, r3Share: 1, consumersPerStream: 2 };
  const cluster = generateCluster({ ...shape, now: () => clock.now() });
  const busy = [...cluster.streams.values()].filter((_, index) => index % 4 === 0);
  const { holder, advance, signIn } = heldSession(cluster, clock);
  let spent = 0;
  const flush = Reflect.get(ModelHost.prototype, 'flush');
  // Not a spy, which would keep every model alive.
  ModelHost.prototype.flush = function timed() {
    const start = process.cpuUsage();
    flush.call(this);
    const { user, system } = process.cpuUsage(start);
    spent += (user + system) / 1000;
  };
  const measure = async (what: string) => {
    spent = 0;
    for (let second = 0; second < seconds; second += 1) {
      for (const stream of busy) stream.lastSeq += 5;
      await advance(1000);
    }
    report(`models of ${streams} streams, ${what}: time in each second`, 'ms', [spent / seconds]);
    report(`models of ${streams} streams, ${what}: memory`, 'KiB', [held() / 1024]);
  };
  try {
    signIn();
    while (holder.view?.model.consumers.size !== 2 * streams) await advance(1000);
    await measure('no tenant');
    const tenants = cluster.accounts.flatMap((account) => tenantOf(holder, accountId(account)) ?? []);
    for (const tenant of tenants) recordingPage(tenant).watch('cluster');
    await measure(`${accounts} tenants`);
    expect(tenants.map(({ view }) => view?.model.streams.size)).toEqual(tenants.map(() => streams / accounts));
  } finally {
    ModelHost.prototype.flush = flush;
    holder.stop();
  }
}, 300_000);
