import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { olderLines } from '#scripts/nats-server/lines.ts';
import { startConfigTestbed, type ConfigTestbed } from '#testing/asset-config/cluster.ts';
import { consumerSamples, moreConsumerSamples } from '#testing/asset-config/consumer-samples.ts';
import { testbedLimits } from '#testing/asset-config/stream-world.ts';
import { parseVersion, supportsRelease } from '#domain/base/version.ts';
import { draftsOf, readDrafts } from '#domain/config/form/draft.ts';
import { effectiveStream } from '#domain/config/stream/effective.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { effectiveConsumer } from './effective.ts';
import { consumerConfig, consumerFields, nameOfConsumer, type ConsumerConfig } from './fields.ts';
import { consumerTemplates } from './templates.ts';
import { consumerRequest, readConsumerConfig } from './wire.ts';

/** Round-trips a configuration through the form: display it, then parse it back. */
const typed = (config: ConsumerConfig) => readDrafts(consumerFields, draftsOf(consumerFields, config)).config;

describeLines(...olderLines)('a consumer configuration round-trips through nats-server %s', (line) => {
  let world: ConfigTestbed;
  const known = parseVersion(`${line}.0`);
  const home = streamConfig({ name: 'HOME', subjects: ['HOME.>'], replicas: 3 });
  const serverLimits = null;
  const stream = effectiveStream(home, { version: known, find: () => null, serverLimits });
  const context = { version: known, stream, limits: testbedLimits.APP, serverLimits };
  const effective = (config: ConsumerConfig) => effectiveConsumer(config, context);

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    await world.make('APP', 'STREAM', 'HOME', streamRequest(home));
  });
  afterAll(() => world.cluster.dispose());

  async function reported(name: string): Promise<ConsumerConfig> {
    const { config, unknown, misread } = readConsumerConfig(await world.must('APP', `CONSUMER.INFO.HOME.${name}`));
    expect({ unknown, misread }).toEqual({ unknown: [], misread: [] });
    return config;
  }

  const placeOf = (config: ConsumerConfig) => `HOME.${nameOfConsumer(config)}`;
  const create = (config: ConsumerConfig) =>
    world.make('APP', 'CONSUMER', placeOf(config), consumerRequest('HOME', typed(config), 'create'));
  const update = (config: ConsumerConfig) =>
    world.must('APP', `CONSUMER.CREATE.${placeOf(config)}`, consumerRequest('HOME', typed(config), 'update'));

  const fields = Object.keys(consumerSamples) as (keyof typeof consumerSamples)[];
  const samples = [
    ...fields.map((field) => ({ title: field, field, since: consumerFields[field].since, ...consumerSamples[field] })),
    ...Object.entries(moreConsumerSamples)
      .map(([title, sample]) => ({ title, field: null, ...sample }))
      .filter(({ since }) => supportsRelease(known, since)),
  ];
  // Unique names, because a replica may briefly still have the previous consumer.
  it.each(samples.map((sample, index) => ({ ...sample, name: `RT${index}` })))('$title', async (sample) => {
    const { name, field, since, set, edit } = sample;
    const config = consumerConfig({ durableName: name, ackPolicy: 'explicit', ...set, name });
    await create(config);
    try {
      if (field !== null && !supportsRelease(known, since)) {
        expect((await reported(name))[field]).toEqual(consumerFields[field].default);
        return;
      }
      await expect.poll(() => reported(name)).toEqual(effective(config));
      if (edit === null) return;
      const changed = { ...effective(config), ...edit };
      await update(changed);
      await expect.poll(() => reported(name)).toEqual(effective(changed));
    } finally {
      await world.remove('APP', 'CONSUMER', `HOME.${name}`);
    }
  });

  it.each(Object.entries(consumerTemplates))('the template %s', async (_, template) => {
    const config = template.make('T');
    await create(config);
    if (supportsRelease(known, template.since)) await expect.poll(() => reported('T')).toEqual(effective(config));
    await world.remove('APP', 'CONSUMER', 'HOME.T');
  });
});
