// @vitest-environment jsdom
import { screen } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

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

it('forecasts no loss for a flow while Conclave itself hears nothing from the cluster', async () => {
  const cluster = generateCluster({ servers: 1, streams: 0, accounts: ['APP'] });
  addStream(cluster, 'APP', 'SALES', ['n1'], { config: { max_age: 600e9, max_msgs: 2000 } });
  const [upstream] = cluster.streams.values();
  const report = { name: 'SALES', seq: upstream!.lastSeq, active: 1e8 };
  const copy = addStream(cluster, 'APP', 'ALL', ['n1'], { config: { subjects: [] } });
  copy.sources = [report];
  let isHeard = true;
  await openConsole(code, cluster, 'topology?view=flows', (_, json) => (isHeard ? json : null));
  for (let second = 0; second < 30; second += 1) {
    report.seq = copy.lastSeq = upstream!.lastSeq += 2;
    await pass(1000);
  }
  expect(screen.getByTestId('site-pair').textContent).toContain('in sync');
  isHeard = false;
  await until(() => expect(screen.getByTestId('flow-row').dataset['state']).toBe('unknown'));
  expect(screen.getByTestId('site-pair').textContent).not.toMatch(/Loss begins|Waiting: about/);
});
