// @vitest-environment jsdom
import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '../../commands/create-commands';
import { openConsole, until } from '../../testing/console';
import { addStream, generateCluster, nodeOf } from '../../testing/scripted-server/cluster';
import { writing } from './flows';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };

it('the address of a stream needs no domain if its name exists in one', async () => {
  const cluster = generateCluster({ servers: ['n1', 'leaf1'], streams: 0, accounts: ['APP'] });
  cluster.metaMembers = ['n1'];
  Object.assign(nodeOf(cluster, 'leaf1'), { domain: 'edge1', cluster: 'leaf1' });
  addStream(cluster, 'APP', 'SALES', ['leaf1']);
  const { goTo } = await openConsole(code, cluster, 'streams');
  await until(() => expect(screen.getByTestId('stream-row').textContent).toContain('SALES'));
  await goTo('streams/APP/SALES/replicas');
  await until(() => expect(location.hash).toBe('#/c/C1/streams/APP/SALES/replicas?domain=edge1'));
  await until(() => expect(document.querySelector('h1')?.textContent).toContain('SALES'));
});
