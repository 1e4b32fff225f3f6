// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { realSettingsKey } from '#domain/base/temporary-settings.ts';
import { openConsole, until } from '#testing/console.tsx';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };

/** Four servers, of which n1 holds three streams. */
function clusterOf(version: string, retention: string, on = ['n1'], more = {}) {
  const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'], imports: ['APP'], version });
  for (const name of ['A', 'B', 'C']) addStream(cluster, 'APP', name, on, { config: { retention, ...more } });
  return cluster;
}

const noRoom = { max_msgs_per_subject: 1000 };
const noSafeWay = 'but cannot here';
const needsConnection = 'so Conclave backs it up first. Sign in to its account';
const withLimits = 'sets the retention to Limits, makes the change, and sets it back';

const dialog = () => screen.getByRole('dialog');
const says = (text: string) => until(() => expect(dialog().textContent).toContain(text));
const press = async (text: string) => fireEvent.click(await until(() => screen.getByText(text)));

describe('a single move', () => {
  it('of an R1 stream before 2.15 needs the account’s connection for a backup, and gives the commands', async () => {
    await openConsole(code, clusterOf('2.11.17', 'limits'), 'streams/APP/A?action=move');
    for (const text of [needsConnection, 'Sign in to APP…', 'backup stream A', 'STREAM.MOVE']) await says(text);
    expect(dialog().querySelector('footer')?.textContent).toBe('CancelSign in to APP…');
  });

  it('of an interest stream on 2.15 names its temporary settings, and gives no command to run by hand', async () => {
    await openConsole(code, clusterOf('2.15.3', 'interest'), 'streams/APP/A?action=move');
    await says(withLimits);
    expect(dialog().textContent).not.toMatch(/NATS_CONTEXT|EVACUATE/);
  });

  it('of an interest stream that has no safe way is refused', async () => {
    await openConsole(code, clusterOf('2.15.3', 'interest', ['n1'], noRoom), 'streams/APP/A?action=move');
    for (const text of [noSafeWay, 'has a limit for each subject']) await says(text);
    expect(dialog().textContent).not.toMatch(/The stream stays available|access to the account/);
  });
});

describe('scaling without access to the account, where the plan gives the command to run by hand', () => {
  const openScaling = (version: string) => {
    const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'], version });
    addStream(cluster, 'APP', 'A', ['n1'], { config: { retention: 'interest' } });
    return openConsole(code, cluster, 'streams/APP/A?action=scale');
  };

  it('gives no command that would lose messages', async () => {
    await openScaling('2.15.3');
    await says(noSafeWay);
    expect(dialog().textContent).not.toContain('stream edit');
  });

  it('gives the command for a backup beside it', async () => {
    await openScaling('2.11.17');
    for (const text of [needsConnection, 'backup stream A', 'stream edit']) await says(text);
  });
});

describe('the editor, which also exports the change for other tools', () => {
  const warning = 'Another tool can lose messages';
  const exported = () => screen.getByTestId('wizard-export').textContent;

  it.each([
    ['2.15.3', withLimits],
    ['2.11.17', needsConnection],
    ['2.14.10', needsConnection],
  ])('on %s warns there that scaling an interest stream to R3 can lose messages', async (version, planned) => {
    await openConsole(code, clusterOf(version, 'interest', ['n1'], { duplicate_window: 120e9 }), 'streams/APP/A/edit');
    fireEvent.change(await until(() => screen.getByLabelText(/^Replicas/)), { target: { value: '3' } });
    await press('Next: Review');
    await until(() => expect(document.body.textContent).toContain(planned));
    expect(exported()).toContain('stream edit');
    expect(exported()).toContain(warning);
  });

  it('does not warn about a safe change', async () => {
    await openConsole(code, clusterOf('2.15.3', 'limits'), 'streams/APP/A/edit');
    fireEvent.change(await until(() => screen.getByLabelText(/^Replicas/)), { target: { value: '3' } });
    await press('Next: Review');
    await until(() => expect(exported()).toContain('stream edit'));
    expect(exported()).not.toContain(warning);
  });
});

describe.each([
  ['2.15.3', 'interest', noSafeWay],
  ['2.11.17', 'limits', 'from the stream’s own page'],
])('on %s, R1 streams with %s retention and no safe way', (version, retention, advice) => {
  const leftOut = '3 streams are left out, because moving them could lose messages';

  it('are left out of spreading', async () => {
    await openConsole(code, clusterOf(version, retention, ['n1'], noRoom), 'servers');
    await press('Spread replicas…');
    for (const text of ['No safe move', leftOut, 'APP/A', advice]) await says(text);
    expect(dialog().textContent).not.toContain('tags, zones or limits');
  });

  it('are left out of an evacuation', async () => {
    const cluster = clusterOf(version, retention, ['n1'], noRoom);
    addStream(cluster, 'APP', 'MOVABLE', ['n1', 'n2', 'n3']);
    await openConsole(code, cluster, 'servers/n1/maintenance?mode=offline');
    await press('Evacuate…');
    for (const text of [leftOut, advice]) await says(text);
    expect(dialog().textContent).not.toContain('no other server is eligible');
  });

  it('are left out of a bulk move', async () => {
    await openConsole(code, clusterOf(version, retention, ['n1'], noRoom), 'streams');
    fireEvent.click(await until(() => within(screen.getAllByTestId('stream-row')[0]!).getByRole('checkbox')));
    // jsdom has no popovers.
    const menu = await until(() => within(screen.getByTestId('selection')).getByRole('menu', { hidden: true }));
    menu.hidePopover = () => undefined;
    fireEvent(menu, Object.assign(new Event('toggle'), { newState: 'open' }));
    await press('Move replicas…');
    for (const text of ['1 stream is left out', advice]) await says(text);
    expect(screen.queryByTestId('bulk-step')).toBeNull();
  });
});

it('spreading names the streams that get temporary settings', async () => {
  await openConsole(code, clusterOf('2.15.3', 'interest'), 'servers');
  await press('Spread replicas…');
  for (const text of ['2 streams get temporary settings', withLimits]) await says(text);
});

it('the page of a stream with temporary settings offers to set them back', async () => {
  const metadata = { [realSettingsKey]: '{"retention":"interest","discard":"old"}' };
  await openConsole(code, clusterOf('2.15.3', 'limits', ['n1'], { metadata }), 'streams/APP/A');
  await press('Set back temporary settings…');
  await says('RetentionLimitsInterest');
});

describe('the repair of a stuck replica, which scales to R1 and back', () => {
  function openRepair(version: string) {
    const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'], imports: ['APP'], version });
    const config = { retention: 'interest', num_replicas: 3, ...noRoom };
    addStream(cluster, 'APP', 'A', ['n1', 'n2'], { config }).behind.set('n2', 50);
    return openConsole(code, cluster, 'streams/APP/A?action=repair');
  }

  it('does not begin if scaling back would be refused', async () => {
    await openRepair('2.15.3');
    await says(noSafeWay);
    expect(dialog().textContent).not.toContain('Scale to R1');
  });

  it('does not begin if the stream cannot be backed up for scaling back', async () => {
    await openRepair('2.11.17');
    for (const text of [needsConnection, 'Sign in to APP…']) await says(text);
    expect(dialog().textContent).not.toContain('Scale to R1');
  });
});
