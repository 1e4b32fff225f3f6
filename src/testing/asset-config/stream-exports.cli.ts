import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { shellCommand } from '#domain/base/shell.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import { normalizeForTools } from '#domain/config/stream/effective.ts';
import { streamConfig, streamFields, type StreamConfig, type StreamField } from '#domain/config/stream/fields.ts';
import { natsStreamAdd, natsStreamEdit } from '#domain/config/stream/nats-command.ts';
import { streamTemplates } from '#domain/config/stream/templates.ts';
import { isRefused, validateStream } from '#domain/config/stream/validate.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { startConfigTestbed, type ConfigTestbed } from './cluster.ts';
import { hostileMetadata, hostileNames, hostileTexts } from './hostile-texts.ts';
import { NatsCli } from './nats-cli.ts';
import { Random } from './random.ts';
import { anyStream } from './random-stream.ts';
import { moreStreamSamples, streamSamples } from './stream-samples.ts';
import { contextOf, testbedLimits, testbedStreams, type StreamCase } from './stream-world.ts';

/** Seeds for complete configurations that combine many settings. */
const seeds = Array.from({ length: 20 }, (_, index) => index + 1);

describeLines()('streams on %s', (line) => {
  let world: ConfigTestbed;
  let cli: NatsCli;

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    cli = new NatsCli(world.cluster);
    for (const stream of testbedStreams.APP)
      await world.must('APP', `STREAM.CREATE.${stream.name}`, streamRequest(stream));
  });
  afterAll(async () => {
    cli.dispose();
    await world.cluster.dispose();
  });

  const reported = async (name: string) => (await world.must('APP', `STREAM.INFO.${name}`))['config'];
  const remove = (name: string) => world.remove('APP', 'STREAM', name);

  /** The configuration that the server reports for a stream after it is created and optionally edited. */
  async function made(name: string, make: () => Promise<unknown>): Promise<unknown> {
    try {
      await make();
      return await reported(name);
    } finally {
      await remove(name);
    }
  }

  const create = (config: StreamConfig) => world.must('APP', `STREAM.CREATE.${config.name}`, streamRequest(config));
  const update = (config: StreamConfig) => world.must('APP', `STREAM.UPDATE.${config.name}`, streamRequest(config));

  /** Checks that the command and the JSON give the same result as the wizard's request. */
  async function expectSame(config: StreamConfig): Promise<void> {
    const wanted = await made(config.name, () => create(config));
    const command = natsStreamAdd(config);
    expect(await made(config.name, () => cli.run(command.text)), command.text).toEqual(wanted);
    const json = jsonText(streamRequest(normalizeForTools(config)));
    const byFile = shellCommand(['nats', 'stream', 'add', '--config', cli.file(json)], []);
    expect(await made(config.name, () => cli.run(byFile)), json).toEqual(wanted);
  }

  async function expectSameEdit(before: StreamConfig, after: StreamConfig): Promise<void> {
    const wanted = await made(before.name, async () => {
      await create(before);
      await update(after);
    });
    const command = natsStreamEdit(after);
    const changed = await made(before.name, async () => {
      await create(before);
      await cli.run(command);
    });
    expect(changed, command).toEqual(wanted);
  }

  const tries = [
    ...(Object.keys(streamFields) as StreamField[]).map((field) => ({
      title: field,
      ...streamSamples[field],
    })),
    ...Object.entries(moreStreamSamples).map(([title, sample]) => ({ title, ...sample })),
  ];

  it.each(tries)('$title', async ({ set, edit }) => {
    const config = streamConfig({ name: 'RT', subjects: ['RT.>'], ...set });
    await expectSame(config);
    if (edit === null) return;
    const changed = { ...config, ...edit };
    const mayChange = await made('RT', async () => {
      await create(config);
      await update(changed);
    }).then(
      () => true,
      () => false,
    );
    if (mayChange) await expectSameEdit(config, changed);
  });

  it.each(Object.entries(streamTemplates))('the template %s', async (_, template) => {
    await expectSame(template.make({ name: 'T', replicas: 3, origins: ['ORIGIN'] }));
  });

  it.each(hostileNames)('named %s', async (name) => {
    const config = streamConfig({ name, subjects: ['hostile.>'] });
    await expectSame(config);
    await expectSameEdit(config, { ...config, description: 'changed' });
  });

  it.each(seeds)('a random configuration, seed %i', async (seed) => {
    const random = new Random(seed);
    const description = random.pick(hostileTexts);
    const metadata = hostileMetadata(random);
    for (;;) {
      const tried: StreamCase = { ...anyStream(random), account: 'APP', before: null };
      const config = { ...tried.config, description, metadata };
      if (
        isRefused(validateStream(config, contextOf({ ...tried, config }, testbedLimits, null, world.cluster.version)))
      )
        continue;
      const { error } = await world.api('APP', `STREAM.CREATE.${config.name}`, streamRequest(config));
      if (error !== null) continue;
      await remove(config.name);
      await expectSame(config);
      return;
    }
  });

  it('the CLI fails on a stream edit that the server rejects', async () => {
    const config = streamConfig({ name: 'RT', subjects: ['RT.>'] });
    await create(config);
    await expect(cli.run(natsStreamEdit({ ...config, storage: 'memory' }))).rejects.toThrow(/storage/);
    await remove('RT');
  });
});
