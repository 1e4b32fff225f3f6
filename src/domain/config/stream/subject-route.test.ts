import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { modelOf } from '#testing/replay.ts';
import { streamName } from '#domain/base/ids.ts';
import type { CopyBalance } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { SubjectMapping } from '#domain/replies/accounts.ts';
import { nearestSubjects } from './nearest-subjects.ts';
import { copiesOf, routeOfSubject } from './subject-route.ts';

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

it('follows mirrors and sources through their filters and transforms, and ends in a circle', () => {
  const links = {
    EU: { name: 'BACKUP' },
    HUB: { name: 'EU', subject_transforms: [{ src: 'orders.eu.*', dest: 'all.{{wildcard(1)}}' }] },
    PAID: { name: 'EU', filter_subject: 'orders.eu.paid' },
    BACKUP: { name: 'HUB' },
  };
  const all = Object.entries(links).map(([name, link]) => ({
    ...template!,
    key: name as never,
    config: { ...template!.config!, subjects: name === 'EU' ? ['orders.eu.*'] : [], other: { sources: [link] } },
  }));
  const copies = Object.entries(links).map(
    ([stream, { name }]) => ({ stream, name, upstream: name, external: null }) as CopyBalance,
  );
  const [store] = routeOfSubject('orders.eu.new', all, []).stores;
  expect(copiesOf(store!, copies, all).map(({ stream, storedAs }) => `${stream.key} ${storedAs.join()}`)).toEqual([
    'HUB all.new',
    'BACKUP all.new',
  ]);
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
