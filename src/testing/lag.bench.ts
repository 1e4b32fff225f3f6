import { test } from 'vitest';
import { report } from '#scripts/test/bench-results.ts';
import { accountId, domainName, serverName, streamKey, streamName } from '#domain/base/ids.ts';
import { lagBudget, SeriesStore } from '#domain/cluster/lag/store.ts';
import { held } from './held-memory.ts';

const servers = ['n1', 'n2', 'n3'].map(serverName);
const keys = Array.from({ length: 10_000 }, (_, index) =>
  streamKey(domainName(''), accountId('A'), streamName(`stream-${index}`)),
);

/** Worst case: the history of every replica of 10,000 streams grows with each poll for an hour. */
test('memory used by the lag history', () => {
  const before = held();
  const store = new SeriesStore(lagBudget);
  const used: number[] = [];
  for (let poll = 0; poll < 120; poll += 1) {
    const at = poll * 30_000;
    for (const [index, key] of keys.entries())
      for (const [replica, server] of servers.entries()) {
        const value = 3 * index + replica + 1 + (poll % 2);
        const series = store.get(key, server) ?? store.begin(key, server, value, at);
        if (series) store.append(series, at, value, 0, at);
      }
    if (poll % 10 === 9) used.push((held() - before) / 1024);
  }
  report('lag history memory, 30,000 lagging replicas: own estimate', 'KiB', [store.use.bytes / 1024]);
  report('lag history memory, 30,000 lagging replicas: measured', 'KiB', used);
});
