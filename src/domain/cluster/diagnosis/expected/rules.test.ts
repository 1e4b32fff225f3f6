import { describe, expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { ruleTable, Watch, type ClusterState } from '#testing/rule-table.ts';
import { accountId, consumerName, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import type { Deviation, Disappearance } from './deviation.ts';

const cluster = aCluster().withServers('n1', 'n2', 'n3');
const client = { name: 'deployer', user: 'app', address: '10.0.0.7' };
const deleted: Disappearance = { how: 'deleted', at: at(19_000), client };
const noticed: Disappearance = { how: 'noticed', at: at(19_000), client: null };
const inConclave: Disappearance = { ...noticed, how: 'inConclave' };

function deviation(stream: string, consumer: string | null, gone: Disappearance | null): Deviation {
  return {
    stream: streamKey(domainName(''), accountId('APP'), streamName(stream)),
    consumer: consumer === null ? null : consumerName(consumer),
    accountName: 'APP',
    gone,
    changes: gone ? [] : [{ field: 'max_age', from: '1h', to: null }],
  };
}

const having =
  (...deviations: readonly Deviation[]): ClusterState =>
  (ms) => ({ observations: cluster.poll(ms), sources: { deviations } });
/** What a single absent server means for an entry is tested with the list. */
const states = { good: having(), unknown: cluster.kill('n1', 'n2', 'n3') };

ruleTable([
  {
    ...states,
    code: 'streamDeleted',
    severity: 'P2',
    says: /^APP \/ ORDERS was deleted \| .* Client: deployer\. User: app\. Address: 10\.0\.0\.7\. Consumers also missing: 1\.$/,
    bad: having(deviation('ORDERS', null, deleted), deviation('ORDERS', 'billing', deleted)),
  },
  {
    ...states,
    code: 'streamMissing',
    severity: 'P2',
    says: /^APP \/ ORDERS is missing \| .* No client is known/,
    bad: having(deviation('ORDERS', null, noticed)),
    harmless: { 'a deletion in Conclave': having(deviation('ORDERS', null, inConclave)) },
  },
  {
    ...states,
    code: 'consumerDeleted',
    severity: 'P2',
    says: /^APP \/ ORDERS \/ billing was deleted \| .* Client: deployer\./,
    bad: having(deviation('ORDERS', 'billing', deleted)),
    harmless: {
      'a consumer that went with its stream': having(
        deviation('ORDERS', null, deleted),
        deviation('ORDERS', 'billing', deleted),
      ),
    },
  },
  {
    ...states,
    code: 'consumerMissing',
    severity: 'P2',
    says: /^2 consumers are missing \| APP \/ ORDERS \/ billing is an expected asset/,
    bad: having(deviation('ORDERS', 'billing', noticed), deviation('ORDERS', 'mail', noticed)),
  },
  {
    ...states,
    code: 'assetDiffers',
    severity: 'P3',
    says: /^APP \/ ORDERS is set differently than expected \| .*max_age: 1h → —\.$/,
    bad: having(deviation('ORDERS', null, null)),
  },
]);

describe('missing assets', () => {
  const streams = (count: number) => Array.from({ length: count }, (_, n) => deviation(`S${n}`, null, deleted));

  it('keep their finding when the stream is back without its consumers', () => {
    const consumer = deviation('ORDERS', 'billing', deleted);
    const watch = new Watch().keep(having(deviation('ORDERS', null, deleted), consumer), 30_000);
    const { id } = watch.find('streamDeleted')!;
    expect(watch.keep(having(consumer), 30_000).replay.findings).toMatchObject([{ id, code: 'consumerDeleted' }]);
  });

  it('have a finding for each of a few streams', () => {
    expect(new Watch().keep(having(...streams(10)), 30_000).replay.findings).toHaveLength(10);
  });

  it('share one finding if an account loses many, until the last is back', () => {
    const watch = new Watch().keep(having(...streams(2000)), 30_000);
    const { id } = watch.find('streamDeleted')!;
    expect(watch.replay.findings).toMatchObject([{ count: 2000 }]);
    expect(watch.keep(having(...streams(2)), 30_000).replay.findings).toMatchObject([{ id, count: 2 }]);
  });
});

it('names a stream first that is deleted long after many others', () => {
  const old = Array.from({ length: 15 }, (_, index) => deviation(`OLD${index}`, null, deleted));
  const late = deviation('ORDERS', null, { ...deleted, at: at(200_000) });
  expect(new Watch().keep(having(...old, late), 30_000).find('streamDeleted')?.subjects[0].name).toBe('APP / ORDERS');
});
