// @vitest-environment jsdom
import { fireEvent, screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '../../commands/create-commands';
import { addStream, generateCluster, nodeOf } from '../../testing/scripted-server/cluster';
import { openConsole, pass, until } from '../../testing/console';
import { writing } from './flows';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const textOf = (id: string) => screen.getByTestId(id).textContent;

function withOrders() {
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
  addStream(cluster, 'APP', 'OTHER', ['n1']);
  addStream(cluster, 'APP', 'ORDERS', ['n3'], { config: { subjects: ['orders.all.>'] }, consumers: ['billing'] });
  return cluster;
}

it('the filter of Streams says where a subject goes, or what is nearest', async () => {
  const { goTo } = await openConsole(code, withOrders(), 'streams?filter=orders.all.created');
  await until(() => expect(textOf('subject-route')).toMatch(/ORDERShealthy.*billing/));
  expect(textOf('stream-row')).toContain('ORDERS');
  await goTo('streams?filter=order.all.created');
  await until(() => expect(textOf('subject-route')).toContain('No stream stores itNearestorders.all.>ORDERS'));
});

it('the activity of a stream has its outage, within the time range and only there', async () => {
  const cluster = withOrders();
  const { goTo, address } = await openConsole(code, cluster, 'activity?account=APP&stream=ORDERS');
  await pass(10_000);
  nodeOf(cluster, 'n3').up = false;
  await until(() => expect(textOf('incident')).toContain('made the stream unavailable'));
  expect(textOf('activity')).toContain('Stream unavailable');

  fireEvent.click(screen.getByText('10 min'));
  await until(() => expect(address()).toContain('range=minutes'));
  await until(() => expect(document.querySelector('a[href$="/n3?range=minutes"]')).not.toBeNull());
  for (const search of ['stream=OTHER', 'stream=ORDERS&from=2020-01-01T03:10:00Z']) {
    await goTo(`activity?account=APP&${search}`);
    await until(() => screen.getByText(/^No events match/));
    expect(screen.queryByTestId('incident')).toBeNull();
  }
});

it('the report passes nothing until the rules have run', async () => {
  await openConsole(code, withOrders(), 'report');
  const stateOf = (id: string) => document.querySelector(`[data-item="${id}"]`)?.getAttribute('data-state');
  await until(() => expect(stateOf('meta')).toBe('unchecked'));
  await until(() => expect([stateOf('meta'), stateOf('replication')]).toEqual(['passed', 'failed']));
});
