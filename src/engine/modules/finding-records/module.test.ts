import { expect, it } from 'vitest';
import { accountId, consumerKey, consumerName } from '#domain/base/ids.ts';
import type { HistoryQuery } from '#domain/cluster/model/history-query.ts';
import { aConsumer, aFinding } from '#testing/incidents.ts';
import { keyOf } from '#testing/trends.ts';
import { findingRecordsOf } from '#engine/tenant/tenant-sources.ts';
import type { TopicSource } from '#engine/session/module.ts';
import { FindingRecordsModule } from './module.ts';

it('gives a tenant its own part of a finding, and none of the provider’s findings about it', () => {
  const own = aConsumer('S', 'worker');
  const foreign = {
    ...own,
    consumer: consumerKey(keyOf('S', 'OTHER'), consumerName('worker')),
    name: 'OTHER / S / worker',
  };
  const subjects = [foreign, own] as const;
  const findings = [
    aFinding({ code: 'consumerUnavailable', subjects }),
    aFinding({ code: 'consumerMissing', subjects }),
  ];
  const module = new FindingRecordsModule({
    modules: { get: () => ({ rechecks: { findings }, allSubjects: () => subjects }) },
  } as never);
  module.update();
  const read = ({ topics }: TopicSource, history: HistoryQuery) => [
    ...topics!.findingRecords!({} as never, { history })!.values(),
  ];
  const tenant = findingRecordsOf(module.log, accountId('APP'));

  expect(read(module, {})).toMatchObject([{ count: 2 }, { count: 2 }]);
  expect(read(tenant, {})).toMatchObject([{ code: 'consumerUnavailable', count: 1, subjects: [own] }]);
  expect(read(tenant, { part: foreign })).toEqual([]);
});
