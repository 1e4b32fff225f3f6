import { describe, expect, it } from 'vitest';
import { consumerSamples, moreConsumerSamples } from '#testing/asset-config/consumer-samples.ts';
import { parseVersion, type SinceRelease } from '#domain/base/version.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { consumerConfig, consumerFields, type ConsumerConfig } from './fields.ts';
import { natsConsumerAdd } from './nats-command.ts';
import { consumerTemplates } from './templates.ts';
import { validateConsumer } from './validate.ts';

/** The last version of the previous release line. */
const before: Readonly<Record<Exclude<SinceRelease, '2.9'>, string>> = {
  '2.10': '2.9.25',
  '2.11': '2.10.29',
  '2.12': '2.11.12',
  '2.12.5': '2.12.4',
  '2.14': '2.12.99',
  '2.15': '2.14.9',
};
const stream = streamConfig({ name: 'HOME', subjects: ['HOME.>'], replicas: 3 });

/** Fields that are too new for a version, each with its error code. */
function tooNew(config: ConsumerConfig, version: string): readonly string[] {
  const context = {
    version: parseVersion(version),
    versions: [],
    stream,
    consumers: [],
    limits: null,
    serverLimits: null,
    edited: null,
  };
  return validateConsumer(config, context)
    .filter(({ rule }) => rule === 'notSupported')
    .map(({ fields, code }) => `${fields[0]} ${code}`);
}

const fields = Object.keys(consumerSamples) as (keyof typeof consumerSamples)[];
const samples = [
  ...fields.map((field) => ({ title: field, since: consumerFields[field].since, ...consumerSamples[field] })),
  ...Object.entries(moreConsumerSamples).map(([title, sample]) => ({ title, ...sample })),
].map(({ title, since, set }) => ({ title, since, config: consumerConfig({ durableName: 'C', ...set }) }));

describe('a configuration requires the first release that supports all of it', () => {
  it.each(samples)('$title ($since)', ({ since, config }) => {
    expect(tooNew(config, `${since}.0`)).toEqual([]);
    expect(tooNew(config, `${since}.0-RC.1`)).toEqual([]);
    expect(tooNew(config, '3.0.0')).toEqual([]);
    if (since !== '2.9') expect(tooNew(config, before[since])).not.toEqual([]);
  });

  it('an older server drops unknown fields, and rejects them from 2.12 on', () => {
    const paused = consumerConfig({ pauseUntil: '2040-01-01T00:00:00Z', metadata: { a: 'b' }, filterSubjects: ['a'] });
    expect(tooNew(paused, '2.9.0')).toEqual(['filterSubjects null', 'pauseUntil null', 'metadata null']);
    expect(tooNew(paused, '2.10.0')).toEqual(['pauseUntil null']);
    const flow = consumerConfig({ ackPolicy: 'flow_control', deliverSubject: 'to.me' });
    expect(tooNew(flow, '2.11.9')).toEqual(['ackPolicy null']);
    expect(tooNew(flow, '2.12.0')).toEqual(['ackPolicy 10025']);
    expect(tooNew(consumerConfig({ sourcing: true }), '2.12.0')).toEqual(['sourcing 10025']);
  });

  it('an enum value may be newer than its field, and a field newer than its first value', () => {
    const prioritized = consumerConfig({ priorityPolicy: 'prioritized' });
    expect(tooNew(prioritized, '2.11.0')).toEqual(['priorityPolicy null']);
    expect(tooNew(prioritized, '2.10.0')).toEqual(['priorityPolicy null']);
    expect(tooNew(consumerConfig({ priorityPolicy: 'overflow' }), '2.11.0')).toEqual([]);
  });
});

describe('a template', () => {
  const templates = Object.entries(consumerTemplates);

  it.each(templates)('%s uses the given name and requires its declared release', (_, { since, make }) => {
    const config = make('漢-1');
    expect(config).toMatchObject({ durableName: '漢-1', name: '漢-1' });
    expect(tooNew(config, `${since}.0`)).toEqual([]);
    if (since !== '2.9') expect(tooNew(config, before[since])).not.toEqual([]);
    expect(config.ackPolicy === 'none' || natsConsumerAdd('S', config).text.includes('explicit')).toBe(true);
  });

  it('for patient workers allows one more delivery than it has backoff steps', () => {
    const { backoff, maxDeliver } = consumerTemplates.patientWorkers.make('C');
    expect(backoff).toEqual([...backoff].sort((a, b) => Number(a) - Number(b)));
    expect(maxDeliver).toBe(backoff.length + 1);
  });
});
