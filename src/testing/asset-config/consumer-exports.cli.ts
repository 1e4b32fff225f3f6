import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { shellCommand } from '#domain/base/shell.ts';
import { consumerConfig, nameOfConsumer, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { natsConsumerAdd, natsConsumerEdit } from '#domain/config/consumer/nats-command.ts';
import { consumerTemplates } from '#domain/config/consumer/templates.ts';
import { consumerRequest, consumerSettings } from '#domain/config/consumer/wire.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { streamConfig } from '#domain/config/stream/fields.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { startConfigTestbed, type ConfigTestbed } from './cluster.ts';
import { consumerSamples, moreConsumerSamples } from './consumer-samples.ts';
import { hostStreams } from './consumer-world.ts';
import { hostileMetadata, hostileNames, hostileTexts } from './hostile-texts.ts';
import { NatsCli } from './nats-cli.ts';
import { Random } from './random.ts';
import { anyConsumer } from './random-consumer.ts';

/** Seeds for complete configurations that combine many settings. */
const seeds = Array.from({ length: 20 }, (_, index) => index + 1);

/** The CLI writes Go's zero time for an unset time: paused until the year 1 means not paused. */
function withoutZeroTime({ pause_until: until, ...rest }: Readonly<Record<string, unknown>>) {
  return typeof until === 'string' && until.startsWith('0001-') ? rest : { ...rest, pause_until: until };
}

describeLines()('consumers on %s', (line) => {
  let world: ConfigTestbed;
  let cli: NatsCli;

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    cli = new NatsCli(world.cluster);
    const home = streamConfig({ name: 'HOME', subjects: ['HOME.>'], replicas: 3 });
    for (const stream of [home, ...Object.values(hostStreams).map((one) => one.stream)])
      await world.must('APP', `STREAM.CREATE.${stream.name}`, streamRequest(stream));
  });
  afterAll(async () => {
    cli.dispose();
    await world.cluster.dispose();
  });

  const remove = (stream: string, name: string) => world.remove('APP', 'CONSUMER', `${stream}.${name}`);

  /** The configuration that the server reports for a consumer after it is created and optionally edited. */
  async function made(stream: string, config: ConsumerConfig, make: () => Promise<unknown>): Promise<unknown> {
    const name = nameOfConsumer(config);
    try {
      await make();
      const { config: reported } = await world.must('APP', `CONSUMER.INFO.${stream}.${name}`);
      return withoutZeroTime(reported as Readonly<Record<string, unknown>>);
    } finally {
      await remove(stream, name);
    }
  }

  const send = (stream: string, config: ConsumerConfig, action: 'create' | 'update') =>
    world.must('APP', `CONSUMER.CREATE.${stream}.${nameOfConsumer(config)}`, consumerRequest(stream, config, action));

  async function expectSame(stream: string, config: ConsumerConfig): Promise<void> {
    const wanted = await made(stream, config, () => send(stream, config, 'create'));
    const command = natsConsumerAdd(stream, config);
    expect(await made(stream, config, () => cli.run(command.text)), command.text).toEqual(wanted);
    const json = jsonText(consumerSettings(config));
    const byFile = shellCommand(['nats', 'consumer', 'add', '--config', cli.file(json), '--', stream], []);
    expect(await made(stream, config, () => cli.run(byFile)), json).toEqual(wanted);
  }

  async function expectSameEdit(stream: string, before: ConsumerConfig, after: ConsumerConfig): Promise<void> {
    const wanted = await made(stream, before, async () => {
      await send(stream, before, 'create');
      await send(stream, after, 'update');
    });
    const command = natsConsumerEdit(stream, after);
    const changed = await made(stream, before, async () => {
      await send(stream, before, 'create');
      await cli.run(command);
    });
    expect(changed, command).toEqual(wanted);
  }

  const tries = [
    ...(Object.keys(consumerSamples) as (keyof typeof consumerSamples)[]).map((field) => ({
      title: field,
      ...consumerSamples[field],
    })),
    ...Object.entries(moreConsumerSamples).map(([title, sample]) => ({ title, ...sample })),
  ];

  it.each(tries)('$title', async ({ set, edit }) => {
    const config = consumerConfig({ durableName: 'RT', name: 'RT', ackPolicy: 'explicit', ...set });
    await expectSame('HOME', config);
    if (edit !== null) await expectSameEdit('HOME', config, { ...config, ...edit });
  });

  it.each(Object.entries(consumerTemplates))('the template %s', async (_, template) => {
    await expectSame('HOME', template.make('T'));
  });

  it.each(hostileNames)('named %s, on a stream of the same name', async (name) => {
    const stream = streamConfig({ name, subjects: ['hostile.>'] });
    await world.must('APP', `STREAM.CREATE.${name}`, streamRequest(stream));
    try {
      const config = consumerConfig({ durableName: name, name, ackPolicy: 'explicit' });
      await expectSame(name, config);
      await expectSameEdit(name, config, { ...config, description: 'changed' });
    } finally {
      await world.remove('APP', 'STREAM', name);
    }
  });

  it.each(seeds)('a random configuration, seed %i', async (seed) => {
    const random = new Random(seed);
    const description = random.pick(hostileTexts);
    const metadata = hostileMetadata(random);
    for (;;) {
      const { home, config: some } = anyConsumer(random);
      const config = { ...some, description, metadata };
      // The CLI cannot parse negative numbers.
      if (Object.values(config).some((value) => typeof value === 'number' && value < 0)) continue;
      const name = nameOfConsumer(config);
      const request = consumerRequest(home, config, 'create');
      if ((await world.api('APP', `CONSUMER.CREATE.${home}.${name}`, request)).error !== null) continue;
      await remove(home, name);
      await expectSame(home, config);
      return;
    }
  });
});
