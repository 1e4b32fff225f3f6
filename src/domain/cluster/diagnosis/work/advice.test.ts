import { expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { ruleTable, Watch, type RuleCase } from '#testing/rule-table.ts';
import { twoStreams, work, worker, type WorkChange } from '#testing/work-states.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { workRules } from './rules.ts';

const three = aCluster().withServers('n1', 'n2', 'n3');
const replicated = three.withStream('S', ['n1', 'n2', 'n3']);
const bounded = { maxBytes: 1e12 };
const stream = ({ config, ...rest }: WorkChange, cluster = twoStreams) =>
  work({ S: { ...rest, config: { ...bounded, placementTags: ['none'], ...config } } }, cluster);

function advice(code: FindingCode, says: RegExp, bad: RuleCase['bad'], rest: Partial<RuleCase> = {}): RuleCase {
  const unknown = stream({}, twoStreams.kill('n1').withMetaLeader('n2'));
  return { code, severity: 'advice', says, good: stream({}), bad, unknown, ...rest };
}

const unbounded = { maxBytes: 'unlimited' } as const;
const bucket = (bytes: number, cluster = three.withStream('KV_carts', ['n1'])) =>
  work({ UP: { config: { maxMessagesPerSubject: 10 }, state: { bytes } } }, cluster);
const filters = Array.from({ length: 300 }, (_, index) => `S.${index}`);

const cases: readonly RuleCase[] = [
  advice('streamNoLimit', /^APP \/ S has no limit \| S sets no /, stream({ config: unbounded }), {
    harmless: { 'a work queue': stream({ config: { ...unbounded, retention: 'workqueue' } }) },
  }),
  advice('streamSingleReplica', /^APP \/ S has only one replica/, stream({ config: { placementTags: [] } }), {
    harmless: { 'a mirror': stream({ config: { placementTags: [], mirrorOf: 'UP' } }) },
  }),
  advice('streamSealed', /S rejects every message published to S\.>\.$/, stream({ config: { sealed: true } }), {
    harmless: { 'a sealed stream without subjects': stream({ config: { sealed: true, subjects: [] } }) },
  }),
  advice('bucketHistory', /KV_carts keeps 10 revisions of each key, holds 200\sMiB/, bucket(200 * 2 ** 20), {
    good: bucket(1024),
    unknown: bucket(1024, three.withStream('KV_carts', ['n1']).kill('n1').withMetaLeader('n2')),
  }),
  advice('streamManyDeletes', /S has 2,000,000 deleted sequences/, stream({ state: { deleted: 2e6 } }), {
    harmless: { 'a stream with more messages than that': stream({ state: { deleted: 2e6, messages: 9e6 } }) },
  }),
  advice('streamManySubjects', /S has 1,000,000 subjects\.$/, stream({ state: { subjects: 1e6 } })),
  advice('streamManyConsumers', /S has 950 consumers\.$/, stream({ state: { consumers: 950 } })),
  advice(
    'consumerManyFilters',
    /worker has 300 filter subjects\.$/,
    stream({ consumers: [worker({}, { filterSubjects: filters })] }),
  ),
  advice(
    'consumerSingleReplica',
    /^APP \/ S \/ worker has one replica on a replicated stream/,
    stream({ consumers: [worker({}, { replicas: 1 })] }, replicated),
    {
      good: stream({}, replicated),
      unknown: stream({}, replicated.withServer('n4').kill('n1', 'n2', 'n3')),
      harmless: { 'an R1 stream': stream({ consumers: [worker({}, { replicas: 1 })] }) },
    },
  ),
];
ruleTable(cases, workRules);

it('advice about many streams is one finding', () => {
  const names = Array.from({ length: 40 }, (_, index) => `S${index}`);
  const unlimited = names.reduce((cluster, name) => cluster.withStream(name, ['n1'], { config: true }), three);
  const findings = new Watch(workRules)
    .keep(unlimited, 20_000)
    .replay.advice.filter(({ code }) => code === 'streamNoLimit');
  expect(findings.map(({ count, subjects }) => [count, subjects.length])).toEqual([[40, 12]]);
});
