// @vitest-environment jsdom
import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, until } from '#testing/console.tsx';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };

/** A cluster of three whose stream has no other server to go to, and a standalone server at an edge. */
function withEdge() {
  const cluster = generateCluster({ servers: ['n1', 'n2', 'n3', 'leaf1'], streams: 0, accounts: ['APP'] });
  cluster.metaMembers = ['n1', 'n2', 'n3'];
  Object.assign(nodeOf(cluster, 'leaf1'), { domain: 'edge1', cluster: 'leaf1' });
  addStream(cluster, 'APP', 'ORDERS', ['n1', 'n2', 'n3']);
  addStream(cluster, 'APP', 'SALES', ['leaf1']);
  return cluster;
}

it('only a server of a cluster is to be joined by another before it is removed', async () => {
  const { goTo } = await openConsole(code, withEdge(), 'servers/n3/maintenance?mode=remove');
  await until(() => screen.getAllByText('Add a server first'));
  await goTo('servers/leaf1/maintenance?mode=remove');
  await until(() => expect(screen.getByTestId('maintenance-verdict').textContent).toContain('runs JetStream alone'));
  expect(screen.queryByText('Add a server first')).toBeNull();
});

it('the maintenance of a standalone server names what stops, and has no steps that need a peer', async () => {
  const cluster = withEdge();
  await openConsole(code, cluster, 'servers/leaf1/maintenance');
  await until(() => screen.getByRole('heading', { name: 'Stopping leaf1 stops all its streams' }));
  await until(() => expect(screen.getByTestId('stopping-asset').dataset['name']).toBe('SALES'));
  expect(document.querySelector('main')!.textContent).not.toMatch(/leader|Move|Do not stop|another server/);
  nodeOf(cluster, 'leaf1').up = false;
  await until(() => screen.getByRole('heading', { name: 'leaf1 is down' }));
  expect(screen.getByTestId('host-step').textContent).toContain('start');
});

it('the report warns that a standalone server deletes its streams when it joins a cluster', async () => {
  await openConsole(code, withEdge(), 'report');
  await until(() => screen.getByText('JetStream does not survive the loss of one server'));
  expect(document.body.textContent).toContain('A standalone server that joins a cluster deletes its streams');
});
