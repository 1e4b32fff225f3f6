// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { describe, expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster, nodeOf } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const textOf = (id: string) => screen.getByTestId(id).textContent;
const consumerPage = 'streams/APP/ORDERS/consumers/shipping';

function shop() {
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'], imports: ['APP'] });
  const stream = addStream(cluster, 'APP', 'ORDERS', ['n1', 'n2', 'n3'], { consumers: ['shipping'] });
  const consumeUpTo = (sequence: number, floor = sequence) => {
    stream.consumedSeq = sequence;
    stream.consumerStates!.set('shipping', { delivered: sequence, floor });
  };
  consumeUpTo(stream.lastSeq);
  return { cluster, stream, consumeUpTo };
}

describe('the page of a consumer', () => {
  it('says first whether it keeps up, and is green only while it does', async () => {
    const { cluster, stream, consumeUpTo } = shop();
    const { goTo } = await openConsole(code, cluster, consumerPage);
    const markIn = (id: string) => within(screen.getByTestId(id)).getAllByRole('img')[0]!.dataset['mark'];
    await until(() => expect(textOf('consumer-pace')).toContain('This consumer is keeping up'));
    expect(markIn('consumer-title')).toBe('ok');
    for (let second = 0; second < 40; second += 2) {
      stream.lastSeq += 60;
      consumeUpTo(stream.consumedSeq! + 10);
      await pass(2000);
    }
    expect(textOf('consumer-pace')).toMatch(
      /^This consumer is falling behind\.Messages arrive at about [23]\d per second, and it delivers [45]\.\d per/,
    );
    expect(markIn('consumer-title')).toBe('busy');
    await goTo('streams/APP/ORDERS/consumers');
    await until(() => expect(markIn('consumer-row')).toBe('busy'));
  });

  it('folds the balance until it has something to report', async () => {
    const { cluster, stream, consumeUpTo } = shop();
    await openConsole(code, cluster, consumerPage);
    const balance = () => screen.getByTestId<HTMLDetailsElement>('balance');
    await until(() => expect(balance().textContent).toContain('No lost message was found.'));
    expect(balance().open).toBe(false);
    consumeUpTo(stream.lastSeq + 50);
    await until(() => expect(balance().textContent).toContain('ahead of its stream'));
    expect(balance().open).toBe(true);
  });

  it('says under Failed messages that those cannot be seen', async () => {
    await openConsole(code, shop().cluster, consumerPage);
    await until(() => expect(textOf('failed-coverage')).toContain('Conclave cannot see which messages fail in APP'));
  });

  it('opens a reset on a choice that changes something', async () => {
    await openConsole(code, shop().cluster, `${consumerPage}?action=reset`);
    await until(() => expect(screen.getByRole('dialog').textContent).toContain('Delivery restarts at sequence 100'));
    expect(screen.getByLabelText<HTMLInputElement>('Sequence').value).toBe('100');
    expect(screen.getByRole('dialog').textContent).not.toContain('Nothing would change');
  });
});

it.each([
  ['streams', 'New stream…'],
  ['kv', 'New KV bucket…'],
  ['objects', 'New object store…'],
  ['streams/APP/ORDERS/consumers', 'New consumer…'],
])('the one primary action of %s is “%s”', async (path, label) => {
  await openConsole(code, shop().cluster, path);
  const primary = () => [...document.querySelectorAll('main :is(a, button).bg-accent')].map((one) => one.textContent);
  await until(() => expect(primary()).toEqual([label]));
});

it('the replacement of a server has one name, and counts the streams as its plan does', async () => {
  const { cluster } = shop();
  nodeOf(cluster, 'n3').tags = ['ssd'];
  addStream(cluster, 'APP', 'CACHE', ['n3'], { config: { placement: { tags: ['ssd'] } } });
  const { goTo } = await openConsole(code, cluster, 'servers/n3/take-out');
  const crumbs = () => screen.getByRole('navigation', { name: 'Breadcrumb' }).textContent;
  await until(() => screen.getByTestId('check-list'));
  expect(crumbs()).toMatch(/Maintenance$/);
  nodeOf(cluster, 'n3').up = false;
  await until(() => screen.getByRole('heading', { name: 'Replace n3' }));
  await until(() => expect(crumbs()).toMatch(/Replace$/));
  await goTo('servers/n3/replace?away=yes');
  expect(crumbs()).toMatch(/Replace$/);
  expect(textOf('add-server')).toContain('No other server can take a replica of 1 stream.');
  fireEvent.click(screen.getByText('Remove it without a new server…'));
  await until(() => expect(textOf('removal')).toContain('1 stream stays under-replicated'));
});
