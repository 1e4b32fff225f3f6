import { expect, it } from 'vitest';
import { aClient } from '#testing/clients.ts';
import { accountId } from '#domain/base/ids.ts';
import { applicationName, groupByApplication } from './applications.ts';

it.each([
  ['billing@pod-7', 'billing'],
  ['checkout-7d9f8b6c5-x2k4q', 'checkout'],
  ['worker-12', 'worker'],
  ['agent-0b9f3c1e-7a52-4c1d-9e0a-5d2f6b8c4e31', 'agent'],
  ['payment-service-proxy', 'payment-service-proxy'],
  ['NATS CLI Version 0.5.1', 'NATS CLI Version 0.5.1'],
  ['@scope/app', '@scope/app'],
])('the connection %s belongs to the application %s', (connection, application) => {
  expect(applicationName(connection)).toBe(application);
});

it('an application is one name in one account; clients without a name are told apart by user', () => {
  const groups = groupByApplication([
    aClient({ name: 'shop@a' }),
    aClient({ name: 'shop@b' }),
    aClient({ name: 'shop@c', account: accountId('OTHER') }),
    aClient({ user: 'ada' }),
    aClient({ user: 'ada' }),
    aClient({ user: 'bob' }),
  ]);
  expect(groups.map(({ name, clients }) => [name, clients.length])).toEqual([
    ['shop', 2],
    ['shop@c', 1],
    [null, 2],
    [null, 1],
  ]);
});

it('sums are exact, and times are those of the most active, newest and slowest connection', () => {
  const [group] = groupByApplication([
    aClient({ inBytes: 2 ** 53 - 1, idle: 5000, uptime: 10, rtt: null, pendingBytes: 2 ** 20 }),
    aClient({ inBytes: 2, idle: 20, uptime: 9000, rtt: 3 }),
    aClient({ rtt: 1, uptime: 50 }),
  ]);
  expect(group).toMatchObject({ inBytes: 2n ** 53n + 1n, idle: 20, uptime: 10, rtt: 3, slow: 1 });
});
