// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { serverName } from '#domain/base/ids.ts';
import { serverDownId } from '#domain/cluster/diagnosis/subjects.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster, nodeOf, restart } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const maintenance = 'servers/n3/maintenance';
const threeServers = () => generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
const verdict = () => screen.getByTestId('maintenance-verdict');
const reach = (kind: string) => until(() => expect(verdict().dataset['state']).toBe(kind));
const press = async (text: string) => fireEvent.click(await until(() => within(verdict()).getByText(text)));
const stepsThatAre = (state: string) =>
  screen.getAllByTestId('check-step').flatMap(({ dataset }) => (dataset['state'] === state ? [dataset['step']] : []));

describe('the ticks of a maintenance', () => {
  it('leave out the leaders of an account without access, before and after the restart', async () => {
    const cluster = threeServers();
    const stream = addStream(cluster, 'APP', 'ORDERS', ['n3', 'n1', 'n2']);
    await openConsole(code, cluster, maintenance);
    await press('Continue');
    await reach('wait');
    expect(verdict().textContent).toContain('Leaders cannot be moved: no access to APP.');
    await until(() => within(verdict()).getByText('Sign in to APP…'));
    await press('Continue anyway');
    await reach('safe');
    expect(verdict().textContent).toContain('1 leader stays');
    expect(stepsThatAre('skipped')).toEqual(['leaders']);

    stream.leader = 'n1';
    restart(cluster, 'n3');
    await reach('ended');
    expect(stepsThatAre('skipped')).toEqual(['leaders', 'balance']);
    expect(stepsThatAre('done')).toEqual(['ready', 'impact', 'stop', 'start', 'whole']);
  });
});

it('the evacuation of an empty server does not call it safe to stop while the meta group needs its vote', async () => {
  const cluster = threeServers();
  await openConsole(code, cluster, `${maintenance}?mode=offline&open=evacuation`);
  const inDialog = () => screen.getByTestId('evacuation-verdict');
  await reach('prepare');
  nodeOf(cluster, 'n2').up = false;
  await reach('wait');
  await until(() => expect(verdict().textContent).toContain('n2 is not responding'));
  expect(inDialog().textContent).toContain('Do not stop n3 yet');
  expect(inDialog().textContent).toContain('n2 is not responding');
});

describe('the mute of a maintenance that was left', () => {
  /** In Servers that is the row's. A notice for narrow screens comes first. */
  const lastMute = () => screen.getAllByTestId('server-mute').at(-1)!;

  it.each(['servers', 'servers/n3', maintenance])('is shown at %s, and can be cancelled there', async (place) => {
    const cluster = threeServers();
    const { goTo, address } = await openConsole(code, cluster, maintenance);
    await press('Continue');
    await reach('safe');
    const run = address().replace('/c/C1/', '');
    await goTo(place);
    const mute = await until(lastMute);
    expect(mute.textContent).toMatch(/muted until .*\d:\d\d/i);

    fireEvent.click(await until(() => within(mute).getByText('Cancel')));
    await until(() => expect(screen.queryByTestId('server-mute')).toBeNull());
    await goTo(run);
    await until(() => expect(screen.getByTestId('maintenance-mute').dataset['state']).toBe('lifted'));
  });

  it('is not claimed once more has stopped than was accepted', async () => {
    const cluster = threeServers();
    const { goTo } = await openConsole(code, cluster, maintenance);
    await press('Continue');
    await reach('safe');
    addStream(cluster, 'APP', 'LATE', ['n3']);
    await reach('prepare');
    await goTo('servers');
    nodeOf(cluster, 'n3').up = false;
    await until(() => expect(lastMute().textContent).toContain('No longer muted'));
  });
});

it('a second server is not prepared until the maintenance of the first is cancelled', async () => {
  const { goTo } = await openConsole(code, threeServers(), maintenance);
  await press('Continue');
  await reach('safe');
  await goTo('servers/n2/maintenance');
  await reach('wait');
  expect(verdict().textContent).toContain('n3 is in maintenance');
  await press('Cancel that maintenance');
  await press('Continue');
  await reach('safe');
});

describe('the replacement of a server', () => {
  const page = () => screen.getByTestId('replacement');
  const shows = (state: string) => until(() => expect(page().dataset['state']).toBe(state));

  async function withDeadServer(place: string) {
    const cluster = threeServers();
    cluster.imports.add('APP');
    const orders = addStream(cluster, 'APP', 'ORDERS', ['n1', 'n2', 'n3'], { consumers: ['worker'] });
    addStream(cluster, 'APP', 'ONLY', ['n3'], { consumers: ['reader'] });
    await openConsole(code, cluster, place);
    await pass(3000);
    nodeOf(cluster, 'n3').up = false;
    return { cluster, orders };
  }

  it.each(['meta', 'servers/n3', 'overview?incident=' + serverDownId(serverName('n3'))])(
    'is offered at %s',
    async (place) => {
      await withDeadServer(place);
      const link = await until(() => screen.getByText(/^Replace (n3|this server)…/));
      expect(link.getAttribute('href')).toContain('/servers/n3/replace');
    },
  );

  it('asks for a server first, names the loss, and notices the new one', async () => {
    const { cluster } = await withDeadServer('servers/n3/maintenance?mode=remove');
    await shows('needsServer');
    await until(() => expect(page().textContent).toMatch(/Lost with its disk: APP\/ONLY.*ONLY\/reader/));
    expect(screen.queryByLabelText('Confirmation')).toBeNull();
    cluster.nodes.set('n4', nodeOf(generateCluster({ servers: 4, streams: 0, accounts: 0 }), 'n4'));
    cluster.metaMembers.push('n4');
    await shows('away');
    await until(() =>
      screen.getByText('To confirm, type the server’s name and the number of streams that will be lost: n3 1'),
    );
  });

  it('calls nothing done for a server that never existed', async () => {
    await openConsole(code, threeServers(), 'servers/nope/replace?away=yes');
    await shows('noSuchServer');
    expect(page().textContent).toContain('No server is named nope');
    expect(page().querySelector('[data-mark="ok"]')).toBeNull();
  });

  it('is done when a server that it has followed is removed', async () => {
    const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'] });
    await openConsole(code, cluster, 'servers/n4/replace');
    await pass(3000);
    nodeOf(cluster, 'n4').up = false;
    await shows('away');
    cluster.metaMembers.pop();
    await shows('done');
  });

  it('ends only when a server that has returned is refilled', async () => {
    const { cluster, orders } = await withDeadServer('servers/n3/take-out');
    await shows('needsServer');
    orders.lastSeq += 50_000;
    orders.behind.set('n3', 50_000);
    restart(cluster, 'n3');
    await pass(15_000);
    await shows('refill');
    expect(page().textContent).toContain('Streams: 1 of 2');
    orders.behind.clear();
    await shows('done');
  });
});

it('a spread shows the move under way beside one that it has passed over', async () => {
  const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'] });
  const streams = ['A', 'B', 'C'].map((name) => addStream(cluster, 'APP', name, ['n1', 'n2', 'n3']));
  await openConsole(code, cluster, 'servers?open=spread');
  const start = await until(() => screen.getByText('Move 2 replicas'));
  for (const stream of streams) {
    stream.lastSeq += 50_000;
    stream.behind.set('n2', 50_000);
  }
  await pass(12_000);

  fireEvent.click(start);

  const shown = () => screen.getAllByTestId('spread-step').map(({ dataset }) => dataset['state']);
  await until(() => expect(shown()).toEqual(['stopped', 'running']));
});

it('says that a stream which is only in the memory of the server loses its messages', async () => {
  const cluster = threeServers();
  addStream(cluster, 'APP', 'CACHE', ['n3'], { config: { storage: 'memory' } });
  addStream(cluster, 'APP', 'FILES', ['n3']);
  await openConsole(code, cluster, maintenance);
  await until(() => expect(verdict().textContent).toContain('All messages of CACHE will be lost'));
  const losing = screen.getAllByTestId('stopping-asset').filter((row) => row.textContent.includes('loses its'));
  expect(losing.map((row) => row.dataset['name'])).toEqual(['CACHE']);
});
