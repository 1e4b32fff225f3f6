// @vitest-environment jsdom
import { cleanup, render, screen } from '@testing-library/react';
import { afterEach, beforeAll, expect, it } from 'vitest';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { toStaleServer } from '#domain/cluster/model/stale-model.ts';
import { loadEnglishMessages } from '#testing/messages.ts';
import { modelFixture, type FixtureName } from '#testing/model-fixtures.ts';
import { stubWindowSize } from '#testing/window-size.ts';
import { ServerTable, useServerColumns } from './server-table.tsx';

beforeAll(stubWindowSize);
beforeAll(loadEnglishMessages);
afterEach(cleanup);

function Table({ servers, view }: { readonly servers: readonly ServerModel[]; readonly view: 'health' | 'report' }) {
  const columns = useServerColumns(servers, view);
  return <ServerTable name="test-servers" servers={servers} columns={columns} hrefOf={() => '#'} empty={null} />;
}

const serversOf = (fixture: FixtureName) => [...modelFixture(fixture).servers.values()];
const total = (column: string) =>
  screen.getByTestId('totals-row').querySelector(`[data-column="${column}"]`)?.textContent;
const connections = (servers: readonly ServerModel[]) => servers.reduce((sum, { load }) => sum + load!.connections, 0);

it('adds up the servers, and each stream has one leader', () => {
  const servers = serversOf('healthy');
  render(<Table servers={servers} view="health" />);
  expect(total('server')).toBe('Total');
  expect(total('connections')).toBe(String(connections(servers)));
  expect(total('leads')).toBe(String(modelFixture('healthy').streams.size));
});

it('leaves a server that is not responding out of the totals, and says so', () => {
  const servers = serversOf('oneSilent');
  render(<Table servers={servers} view="health" />);
  expect(total('server')).toBe('Total (4 of 5 servers)');
  expect(total('connections')).toBe(`≥ ${String(connections(servers.filter(({ name }) => name !== 'n3')))}`);
});

it('shows the round trip of a server that is far away, and of no other', () => {
  const servers = serversOf('healthy').map((one) => (one.name === 'n2' ? { ...one, responseTime: 1200 } : one));
  render(<Table servers={servers} view="health" />);
  expect(screen.getByText(/^RTT/).closest('[data-column="server"]')?.textContent).toMatch(/^n2RTT 1\.2\ss$/);
});

it('has no totals from last known values', () => {
  render(<Table servers={serversOf('healthy').map(toStaleServer)} view="report" />);
  expect([total('streams'), total('messages')]).toEqual(['—', '—']);
});

it('does not call the sum of replicas a number of streams', () => {
  render(<Table servers={serversOf('healthy')} view="report" />);
  expect(total('streams')).toMatch(/^\d+\sreplicas$/u);
});
