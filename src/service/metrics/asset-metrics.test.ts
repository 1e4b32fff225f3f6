import { expect, it } from 'vitest';
import type { Loss } from '#domain/cluster/losses/loss.ts';
import { aCluster } from '#testing/builders.ts';
import { Watch } from '#testing/rule-table.ts';
import { assetMetrics } from './asset-metrics.ts';
import { renderMetrics } from './metrics.ts';

const cluster = aCluster()
  .withServers('n1', 'n2', 'n3')
  .withStream('A', ['n1'])
  .withStream('B', ['n1', 'n2', 'n3'])
  .withStream('C', ['n3']);

function samples(maxSeries: number, losses: readonly object[] = []) {
  const { model } = new Watch().keep(cluster, 10_000).keep(cluster.kill('n3'), 20_000).replay;
  const metrics = assetMetrics(
    { model, balances: { consumer: () => null }, behind: { of: () => null }, losses: losses as Loss[] },
    maxSeries,
  );
  return renderMetrics([{ context: null, metrics }])
    .replaceAll('domain="",account="APP",', '')
    .match(/(?<=^conclave_).*/gm)!;
}

it('gives no figure for a replica or a stream that does not report', () => {
  expect(samples(100).filter((line) => /lag|"C"/.test(line))).toEqual([
    'stream_has_leader{stream="C"} 0',
    'stream_replica_lag_messages{stream="B",server="n1"} 0',
    'stream_replica_lag_messages{stream="B",server="n2"} 0',
  ]);
});

it('keeps what is in trouble within the limit, and counts the rest', () => {
  const lines = samples(7);
  expect(lines.filter((line) => line.startsWith('stream_'))).toHaveLength(6);
  expect(lines.join()).not.toContain('"A"');
  expect(lines).toContain('omitted_assets{kind="stream"} 1');
});

it('has the loss of a stream that is gone, and lets no account crowd out another', () => {
  const loss = { held: { domain: '', account: 'ZOO', name: 'GONE' }, messages: 9 };
  expect(samples(6, [loss])).toContain('stream_lost_messages{domain="",account="ZOO",stream="GONE"} 9');
});
