// @vitest-environment jsdom
import { fireEvent, screen, within } from '@testing-library/react';
import { expect, it } from 'vitest';
import { createCommands } from '#commands/create-commands.ts';
import { openConsole, pass, until } from '#testing/console.tsx';
import { addStream, generateCluster } from '#testing/scripted-server/cluster.ts';
import { writing } from './flows.tsx';

const code = { flows: writing.flows, commands: () => Promise.resolve(createCommands) };
const listed = () => screen.getByTestId('failed-count').dataset['count'];
const press = async (name: string | RegExp) => fireEvent.click(await until(() => screen.getByRole('button', { name })));
const expectListed = (count: number) => until(() => expect(listed()).toBe(String(count)));

/** The consumer `shipping` has given up on 150 messages, and `billing` has terminated two. */
async function openFailures(path: string, flows = code.flows) {
  const cluster = generateCluster({ servers: 3, streams: 0, accounts: ['APP'], imports: ['APP'] });
  addStream(cluster, 'APP', 'ORDERS', ['n1', 'n2', 'n3'], { consumers: ['shipping', 'billing'] });
  const opened = await openConsole({ ...code, flows }, cluster, path);
  await pass(3000);
  const fail = (consumer: string, at: number, subject: string, type: string, more: object) =>
    opened.emit({
      subject: `APP.$JS.EVENT.ADVISORY.CONSUMER.${subject}.ORDERS.${consumer}`,
      json: {
        type: `io.nats.jetstream.advisory.v1.${type}`,
        id: `${consumer}${at}`,
        stream: 'ORDERS',
        consumer,
        stream_seq: 1 + at,
        ...more,
      },
    });
  for (let at = 0; at < 150; at += 1) fail('shipping', at, 'MAX_DELIVERIES', 'max_deliver', { deliveries: 5 });
  for (const at of [0, 1]) fail('billing', at, 'MSG_TERMINATED', 'terminated', { reason: 'no such customer' });
  return opened;
}

it('counts all failed messages, pages through them, and narrows the list to a group', async () => {
  await openFailures('failed');
  await expectListed(152);
  await press('Older');
  await until(() => expect(screen.getByTestId('failed-count').textContent).toContain('101 to 152 of 152.'));

  fireEvent.change(screen.getByLabelText('Grouping'), { target: { value: 'reason' } });
  await press('Message terminated · no such customer');
  await expectListed(2);
  await until(() => screen.getByRole('button', { name: 'Send 2 messages again…' }));
  await press(/^Remove the filter/);
  await expectListed(152);
});

it('dismisses only the ticked messages, and reopens them', async () => {
  await openFailures('failed?account=APP&stream=ORDERS&consumer=billing');
  await expectListed(2);
  const [first] = await until(() => screen.getAllByTestId('failed-message'));
  fireEvent.click(within(first!).getByRole('checkbox'));
  await press('Dismiss 1');
  await until(() => screen.getByRole('button', { name: 'Send 1 message again…' }));
  await press('Dismissed: 1');
  await expectListed(1);
  await press('Reopen 1');
  await until(() => screen.getByRole('button', { name: 'Waiting: 2' }));
});

it('lists only its own on the page of a consumer, and offers nothing in a document that cannot write', async () => {
  await openFailures('streams/APP/ORDERS/consumers/shipping', {} as never);
  await expectListed(150);
  await until(() => screen.getAllByTestId('failed-message'));
  expect(screen.queryByRole('button', { name: /^(Send|Dismiss|Read)/ })).toBeNull();
  expect(screen.queryByLabelText('Search their contents')).toBeNull();
});
