import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { clusterRow } from './cluster-row.ts';

it('a standalone server is shown under its own name, and its URL is unchanged', () => {
  const model = modelOf(aCluster().withServers('hub').poll(0), 100);
  const servers = new Map([...model.servers].map(([name, server]) => [name, { ...server, cluster: null }]));
  expect(clusterRow({ ...model, servers }, '', null, null, null)).toMatchObject({ key: 'cluster', name: 'hub' });
  expect(clusterRow(model, 'C1', null, null, null)).toMatchObject({ key: 'C1', name: 'C1' });
});
