// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, until } from '#testing/console.tsx';
import { addStream, generateCluster, nodeOf, restart } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const card = (name: string) =>
  document.querySelector<HTMLElement>(`[data-testid="server-row"][data-server="${name}"]`)!;
const says = (name: string, text: string) => until(() => expect(card(name).textContent).toContain(text));
const squares = (name: string) =>
  [...card(name).querySelectorAll<HTMLElement>('[data-square]')].map(({ dataset }) => dataset['square']);

/** `n1` leads the meta group and `A`, and `n2` leads `B`. */
function threeInTwoZones() {
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'] });
  for (const [name, zone] of Object.entries({ n1: 'az:a', n2: 'az:b', n3: 'az:a' }))
    nodeOf(cluster, name).tags = [zone];
  const stream = addStream(cluster, 'APP', 'A', ['n1', 'n2', 'n3']);
  addStream(cluster, 'APP', 'B', ['n2', 'n1', 'n3']);
  return { cluster, stream };
}

describe('the diagram on the overview', () => {
  it('shows each server in its zone, with its role, its leaders, its replicas and their lag', async () => {
    await openConsole(code, threeInTwoZones().cluster, 'overview');
    await says('n1', 'no lag');
    const zones = screen.getAllByTestId('zone').map((zone) => [
      zone.lastElementChild!.textContent,
      ...within(zone)
        .getAllByTestId('server-row')
        .map(({ dataset }) => dataset['server']),
    ]);
    expect(zones).toEqual([
      ['az:a', 'n1', 'n3'],
      ['az:b', 'n2'],
    ]);
    expect(card('n1').textContent).toBe('n1meta leader1 leader · 2 replicasno lag');
    expect(card('n3').textContent).toBe('n3meta follower0 leaders · 2 replicasno lag');
    expect([squares('n1'), squares('n3')]).toEqual([
      ['leader', 'follower'],
      ['follower', 'follower'],
    ]);
  });

  it('follows the failure of the meta leader, the election, and the catch-up', async () => {
    const { cluster, stream } = threeInTwoZones();
    await openConsole(code, cluster, 'overview');
    await says('n1', 'no lag');
    nodeOf(cluster, 'n1').up = false;
    [cluster.metaLeader, stream.leader] = ['n2', 'n3'];
    await says('n1', 'not responding');
    await says('n2', 'meta leader');
    expect(card('n1').textContent).toContain('last held 2 replicas');
    expect(card('n1').textContent).not.toMatch(/no lag|meta leader/);
    expect(squares('n1')).toEqual(['unknown', 'unknown']);
    await until(() => expect(screen.getByTestId('latest-election').textContent).toContain('n1 → n2'));

    stream.behind.set('n1', 50);
    restart(cluster, 'n1');
    await says('n1', 'worst lag: 50 messages');
    expect(squares('n1')).toEqual(['follower', 'behind']);
    stream.behind.set('n1', 20);
    await says('n1', 'worst lag: 20 messages');
    stream.behind.clear();
    await says('n1', 'no lag');
  });

  it('leads to the lag of one server', async () => {
    const { cluster, stream } = threeInTwoZones();
    stream.behind.set('n3', 50).set('n2', 70);
    await openConsole(code, cluster, 'overview');
    fireEvent.click(await until(() => within(card('n3')).getByRole('link', { name: 'worst lag: 50 messages' })));
    const rows = await until(() => screen.getAllByTestId('lag-row'));
    expect(rows.map(({ dataset }) => dataset['server'])).toEqual(['n3']);
  });

  it('names all of 50 servers, and says which of them lags', async () => {
    const cluster = generateCluster({ servers: 50, streams: 0, accounts: ['APP'] });
    addStream(cluster, 'APP', 'A', ['n1', 'n2', 'n50']).behind.set('n50', 50);
    await openConsole(code, cluster, 'overview');
    await says('n50', 'worst lag: 50 messages');
    expect(screen.getAllByTestId('server-row')).toHaveLength(50);
    expect(card('n1').textContent).toBe('n11 leader · 1 replica');
  });
});

it('Replica lag shows what was compared while all is well, and remembers the worst lag of each server', async () => {
  const { cluster, stream } = threeInTwoZones();
  await openConsole(code, cluster, 'lag');
  const row = () => document.querySelector('[data-testid="server-lag"][data-server="n3"]')!.textContent;
  await until(() => expect(row()).toMatch(/n3.*no lag.*none recorded.*2/));
  expect(screen.queryByRole('region', { name: /^Behind now/ })).toBeNull();
  stream.behind.set('n3', 50);
  await until(() => expect(row()).toContain('worst lag: 50 messages'));
  stream.behind.clear();
  await until(() => expect(row()).toMatch(/no lag.*50 messages at/));
});
