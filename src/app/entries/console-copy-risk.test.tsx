// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '../../commands/create-commands';
import { openConsole, until } from '../../testing/console';
import { addStream, generateCluster } from '../../testing/scripted-server/cluster';
import { writing } from './flows';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };

/** Four servers, of which n1 holds three streams. */
function clusterOf(version: string, retention: string, on = ['n1'], more = {}) {
  const cluster = generateCluster({ servers: 4, streams: 0, accounts: ['APP'], imports: ['APP'], version });
  for (const name of ['A', 'B', 'C']) addStream(cluster, 'APP', name, on, { config: { retention, ...more } });
  return cluster;
}

const dialog = () => screen.getByRole('dialog');
const says = (text: string) => until(() => expect(dialog().textContent).toContain(text));
const press = async (text: string) => fireEvent.click(await until(() => screen.getByText(text)));

describe('a single move', () => {
  it('of an R1 stream before 2.15 names the risk, offers a backup and must be confirmed by name', async () => {
    await openConsole(code, clusterOf('2.14.10', 'limits'), 'streams/APP/A?action=move');
    await says('can lose all its messages if its server crashes during the move');
    await says('nats backup stream A');
    const confirm = () => within(dialog()).getByText('Move replica off n1').closest('button')!;
    expect(confirm().getAttribute('aria-disabled')).toBe('true');
    fireEvent.change(within(dialog()).getByLabelText('Confirmation'), { target: { value: 'A' } });
    await until(() => expect(confirm().getAttribute('aria-disabled')).not.toBe('true'));
  });

  it('of an interest stream on 2.15 is refused, with the safe way', async () => {
    await openConsole(code, clusterOf('2.15.3', 'interest'), 'streams/APP/A?action=move');
    await says('set its retention to Limits');
    expect(dialog().textContent).not.toContain('The stream stays available');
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
    await says('set its retention to Limits');
    expect(dialog().textContent).not.toContain('nats stream edit');
  });

  it('names the risk of a crash beside the command', async () => {
    await openScaling('2.11.17');
    for (const text of ['crashes before the new replicas are in sync', 'nats stream edit']) await says(text);
  });
});

describe('the editor, which also exports the change for other tools', () => {
  const warning = 'can lose messages with any tool';
  const exported = () => screen.getByTestId('wizard-export').textContent;

  it.each([
    ['2.15.3', 'set its retention to Limits', true],
    ['2.11.17', 'crashes before the new replicas are in sync', true],
    ['2.14.10', 'Apply to A', false],
  ])('on %s warns there if scaling an interest stream to R3 can lose messages', async (version, planned, warns) => {
    await openConsole(code, clusterOf(version, 'interest'), 'streams/APP/A/edit');
    fireEvent.change(await until(() => screen.getByLabelText(/^Replicas/)), { target: { value: '3' } });
    await press('Next: Review');
    await until(() => expect(document.body.textContent).toContain(planned));
    expect(exported()).toContain('nats stream edit');
    expect(exported().includes(warning)).toBe(warns);
  });
});

describe.each([
  ['2.15.3', 'interest', 'set its retention to Limits'],
  ['2.14.10', 'limits', 'move it from its own page'],
])('on %s, R1 streams with %s retention', (version, retention, advice) => {
  const leftOut = '3 streams are left out, because moving them could lose messages';

  it('are left out of spreading', async () => {
    await openConsole(code, clusterOf(version, retention), 'servers');
    await press('Spread replicas…');
    for (const text of ['No safe move', leftOut, 'APP/A', advice]) await says(text);
    expect(dialog().textContent).not.toContain('tags, zones or limits');
  });

  it('are left out of an evacuation', async () => {
    const cluster = clusterOf(version, retention);
    addStream(cluster, 'APP', 'MOVABLE', ['n1', 'n2', 'n3']);
    await openConsole(code, cluster, 'servers/n1/maintenance?mode=offline');
    await press('Evacuate…');
    for (const text of [leftOut, advice]) await says(text);
    expect(dialog().textContent).not.toContain('no other server is eligible');
  });

  it('are left out of a bulk move', async () => {
    await openConsole(code, clusterOf(version, retention), 'streams');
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

describe('a repair, which scales to R1 and back', () => {
  const openRepair = (version: string) =>
    openConsole(code, clusterOf(version, 'interest', ['n1', 'n2'], { num_replicas: 3 }), 'streams/APP/A?action=repair');

  it('does not begin if its second step would be refused', async () => {
    await openRepair('2.15.3');
    await says('set its retention to Limits');
    expect(dialog().textContent).not.toContain('Step 1');
  });

  it('names the risk of its second step before the first', async () => {
    await openRepair('2.11.17');
    for (const text of ['crashes before the new replicas are in sync', 'Step 1']) await says(text);
  });
});
