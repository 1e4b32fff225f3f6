import { expect, it } from 'vitest';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { AnnouncingService } from '#testing/announcing-service.ts';
import { aCluster, at } from '#testing/builders.ts';
import type { Announcement } from './announcement.ts';
import { formatMessage } from './formats.ts';
import { messageOf, type WebhookMessage } from './message.ts';
import { repeatsOf } from './repeats.ts';
import { sharedKey } from './shared-key.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const reportOf = (server: string, after: number) =>
  new AnnouncingService().keep(three, after).keep(three.kill(server), 20_000).messages[0]!;
const labelsOf = (message: WebhookMessage) =>
  (JSON.parse(formatMessage('alertmanager', message, at(0))) as { labels: object }[])[0]!.labels;

it('two instances give an incident one key and one alert, and another incident another', () => {
  const [one, other] = [reportOf('n3', 10_000), reportOf('n3', 14_000)];
  expect(one.id).not.toBe(other.id);
  expect(labelsOf(one)).toEqual({ ...labelsOf(other), incident: other.key });
  expect(reportOf('n2', 10_000).key).not.toBe(one.key);
});

it('tells apart two clusters whose names are all the same', () => {
  const keyWith = (id: string) => {
    const model = { servers: new Map([['n1', { name: 'n1', id }]]) } as unknown as ClusterModel;
    return sharedKey({ cause: 'full:ORDERS', servers: [], told: [], isAddition: false }, model);
  };
  expect(keyWith('NA')).not.toBe(keyWith('NB'));
});

it('ends an alert from before the key under the label that it had', () => {
  const older = { ...reportOf('n3', 10_000), key: undefined };
  expect(labelsOf(older)).toMatchObject({ incident: older.incident });
});

it('does not repeat an end once the same trouble has returned', () => {
  const report = reportOf('n3', 10_000);
  const ends = [{ message: { ...messageOf('a', 'resolved', report), status: 'resolved' as const }, repeatsLeft: 3 }];
  expect(repeatsOf([{ key: 'b', report } as unknown as Announcement], ends).map(({ status }) => status)).toEqual([
    'firing',
  ]);
});
