// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { realisticServers, shardName } from '#scripts/demo/realistic.ts';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, until } from '#testing/console.tsx';
import { addStream, nodeOf } from '#testing/scripted-server/cluster.ts';
import { realisticCluster } from '#testing/scripted-server/realistic-cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const text = () => document.querySelector('main')!.textContent;

it('a server that is down is named first, and the only account is not named', async () => {
  const cluster = realisticCluster();
  const down = realisticServers[2]!;
  const { goTo } = await openConsole(code, cluster, 'streams');
  await until(() => screen.getAllByTestId('stream-row'));
  expect(text()).not.toContain('$G');

  nodeOf(cluster, down).up = false;
  await goTo(`streams/%24G/${shardName('ORDER_FULFILLMENT', 0)}`);
  await until(() => expect(text()).toContain(`${down} is not responding. The stream still accepts writes.`));
  await until(() => expect(screen.getByTestId('incident-banner').textContent).toMatch(RegExp(`^${down} is not`)));

  await goTo(screen.getByText('Open guide').getAttribute('href')!.replace(`#/c/${cluster.name}/`, ''));
  const guide = await until(() => screen.getByTestId('incident-guide'));
  expect(guide.querySelector('h2')?.textContent).toBe(`${down} is not responding`);
  await until(() => expect(guide.textContent).toMatch(/Do now.*Impact.*_DLQ/));
  expect(guide.textContent).not.toContain('$G /');
});

it('the palette knows tasks by their common names, and lists equal matches in order', async () => {
  const cluster = realisticCluster();
  for (const name of ['PART_10', 'PART_7', 'PART_1']) addStream(cluster, '$G', name, realisticServers);
  await openConsole(code, cluster, 'servers');
  fireEvent.keyDown(document.body, { key: 'k', ctrlKey: true });
  const field = await until(() => screen.getByPlaceholderText(/A name, a subject, or an action/));
  for (const [value, first] of [
    ['part_', ['PART_1', 'PART_7', 'PART_10']],
    ['balance', ['Balance leaders']],
    ['advice', ['Advice']],
    ['evict', ['Remove a server']],
    ['evict part_7', ['Remove peer… PART_7']],
  ] as const) {
    fireEvent.change(field, { target: { value } });
    const found = () => within(field.parentElement!).getAllByRole('option').slice(0, first.length);
    await until(() => expect(found().map((option) => option.firstChild!.textContent)).toEqual(first));
  }
});
