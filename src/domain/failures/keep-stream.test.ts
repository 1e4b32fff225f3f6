import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { accountId, domainName, streamKey, streamName, streamPlace } from '#domain/base/ids.ts';
import { maxNameBytes } from '#domain/base/subjects.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isKeepStreamFor, keepPrefixOf, keepStreamConfig, keepStreamOf, losesFailedMessages } from './keep-stream.ts';

const keyOf = (name: string, domain = '') => streamKey(domainName(domain), accountId('APP'), streamName(name));
const model = new Replay().then(
  100,
  aCluster().withServers('n1', 'n2', 'n3').withStream('S', ['n1', 'n2', 'n3']).poll(0),
);
const stream = model.streams.get(keyOf('S'))!;
const withConfig = (config: Partial<NonNullable<StreamModel['config']>>): StreamModel => ({
  ...stream,
  config: { ...stream.config!, ...config },
});

it('names a stream of copies that servers accept, and that takes no copies of another domain', () => {
  const [one, two] = ['a', 'b'].map((end) => streamPlace(keepStreamOf(keyOf(end.padStart(maxNameBytes, 'x')))).name);
  expect([keepStreamOf(keyOf('S')), one!.length <= maxNameBytes, one === two]).toEqual([
    keyOf('FAILED_S'),
    true,
    false,
  ]);
  expect([keyOf('S'), keyOf('S', 'edge')].map(keepPrefixOf)).toEqual(['conclave.failed.S', 'conclave-edge.failed.S']);
});

it('bounds the copies, stores them where the originals may be, and recognises their stream', () => {
  const limits = { maxAge: 1e9, maxBytes: 1024 };
  const config = keepStreamConfig({ ...withConfig({ placementTags: ['eu'] }), configuredReplicas: 3 }, limits);
  expect(config).toMatchObject({ ...limits, replicas: 3, placement: { tags: ['eu'] } });
  expect([withConfig({ subjects: config.subjects }), stream].map((one) => isKeepStreamFor(stream.key, one))).toEqual([
    true,
    false,
  ]);
});

it.each([
  ['limits', 3, '2.11.17', false],
  ['interest', 1, '2.15.3', false],
  ['interest', 3, '2.15.3', true],
  ['workqueue', 3, '2.12.4', true],
  ['workqueue', 3, '2.12.5', false],
] as const)(
  'knows whether servers remove the failed messages of %s, R%i, on %s',
  (retention, replicas, version, loses) => {
    const servers = new Map([...model.servers].map(([name, server]) => [name, { ...server, version }]));
    expect(losesFailedMessages(withConfig({ retention, replicas }), servers)).toBe(loses);
  },
);
