// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '../../commands/create-commands';
import { openConsole, until } from '../../testing/console';
import { addStream, generateCluster, nodeOf, restart } from '../../testing/scripted-server/cluster';
import { writing } from './flows';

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
