import { expect, it } from 'vitest';
import { aCluster } from '../../../testing/builders';
import { modelOf } from '../../../testing/replay';
import { streamName } from '../../base/ids';
import type { SubjectMapping } from '../../replies/accounts';
import { nearestSubjects } from './nearest-subjects';
import { routeOfSubject } from './subject-route';

const [template] = modelOf(
  aCluster().withServers('n1').withStream('S', ['n1'], { config: true }).poll(0),
  100,
).streams.values();
const streams = Object.entries({ ALL: 'orders.all.>', EU: 'orders.eu.*', PAY: 'payments.*' }).map(
  ([name, subject]) => ({
    ...template!,
    name: streamName(name),
    config: { ...template!.config!, subjects: [subject] },
  }),
);
const stored = (subject: string, ...mappings: SubjectMapping[]) =>
  routeOfSubject(subject, streams, [{ account: template!.account, mappings }]).stores.flatMap(
    ({ storedAs }) => storedAs,
  );

it('narrows a wildcard to what each stream stores of it', () => {
  expect(stored('orders.*.new')).toEqual(['orders.all.new', 'orders.eu.new']);
  expect(stored('orders.all')).toEqual([]);
});

it('follows every destination of a weighted mapping, and of one that covers a part of the subject', () => {
  const canary = { source: 'payments.*', destinations: ['payments.*', 'orders.eu.{{partition(4,1)}}'] };
  expect(stored('*.*', canary)).toEqual(['orders.eu.*', 'payments.*']);
});

it('says what it does not know', () => {
  expect(routeOfSubject('a.b', [{ ...template!, config: null }], [])).toMatchObject({
    unknownStreams: 1,
    hasAllMappings: false,
  });
});

it.each([
  ['order.eu.new', 'orders.eu.*'],
  ['ORDERS.all.a.b.c', 'orders.all.>'],
  ['prod.payments.card', 'payments.*'],
  ['telemetry.cpu', undefined],
])('finds the nearest subject to %s', (subject, nearest) => {
  expect(nearestSubjects(subject, streams)[0]?.pattern).toBe(nearest);
});
