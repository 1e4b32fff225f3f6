import { afterAll, beforeAll, expect, it } from 'vitest';
import { describeLines } from '#scripts/nats-server/describe-lines.ts';
import { olderLines } from '#scripts/nats-server/lines.ts';
import { startConfigTestbed, type ConfigTestbed } from '#testing/asset-config/cluster.ts';
import { moreStreamSamples, streamSamples } from '#testing/asset-config/stream-samples.ts';
import { testbedStreams } from '#testing/asset-config/stream-world.ts';
import { parseVersion, supportsRelease } from '#domain/base/version.ts';
import { draftsOf, readDrafts } from '#domain/config/form/draft.ts';
import type { Field } from '#domain/config/schema/field.ts';
import { codeOfUnknownField } from '#domain/config/schema/release.ts';
import { effectiveStream } from './effective.ts';
import { streamConfig, streamFields, type StreamConfig, type StreamField } from './fields.ts';
import { streamTemplates } from './templates.ts';
import { readStreamConfig, streamRequest } from './wire.ts';

/** Round-trips a configuration through the form: display it, then parse it back. */
const typed = (config: StreamConfig) => readDrafts(streamFields, draftsOf(streamFields, config)).config;

describeLines(...olderLines)('a stream configuration round-trips through nats-server %s', (line) => {
  let world: ConfigTestbed;
  const first = parseVersion(`${line}.0`);
  let known = first;
  const [, origin] = testbedStreams.APP;
  const find = (name: string) => (name === 'ORIGIN' ? (origin ?? null) : null);
  const effective = (config: StreamConfig) => effectiveStream(config, { version: known, find, serverLimits: null });

  beforeAll(async () => {
    world = await startConfigTestbed(line);
    known = parseVersion(world.cluster.version);
    if (origin) await world.make('APP', 'STREAM', 'ORIGIN', streamRequest(origin));
  });
  afterAll(() => world.cluster.dispose());

  async function reported(name: string): Promise<StreamConfig> {
    const { config, unknown, misread } = readStreamConfig(await world.must('APP', `STREAM.INFO.${name}`));
    expect({ unknown, misread }).toEqual({ unknown: [], misread: [] });
    return config;
  }

  const fields = Object.keys(streamFields) as StreamField[];
  const samples = [
    ...fields.map((field) => ({ title: field, field, since: streamFields[field].since, ...streamSamples[field] })),
    ...Object.entries(moreStreamSamples)
      .map(([title, sample]) => ({ title, field: null, ...sample }))
      .filter(({ since }) => supportsRelease(first, since)),
  ];
  // Unique names, because a replica may briefly still have the previous stream.
  it.each(samples.map((sample, index) => ({ ...sample, name: `RT${index}` })))('$title', async (sample) => {
    const { name, field, since, set, edit } = sample;
    const config = streamConfig({ name, subjects: ['RT.>'], ...set });
    const refusal = supportsRelease(known, since) ? null : codeOfUnknownField(known);
    if (refusal !== null) {
      const answer = await world.api('APP', `STREAM.CREATE.${name}`, streamRequest(typed(config)));
      expect(answer.error?.code).toBe(refusal);
      return;
    }
    await world.make('APP', 'STREAM', name, streamRequest(typed(config)));
    try {
      if (field !== null && !supportsRelease(known, since)) {
        // An older server silently drops an unknown field, so its response omits it.
        expect((await reported(name))[field]).toEqual(streamFields[field].default);
        return;
      }
      await expect.poll(() => reported(name)).toEqual(effective(config));
      if (edit === null) return;
      const changed = { ...effective(config), ...edit };
      const answer = await world.api('APP', `STREAM.UPDATE.${name}`, streamRequest(typed(changed)));
      expect(answer.error === null).toBe(Object.keys(edit).every(mayChange));
      if (answer.error === null) await expect.poll(() => reported(name)).toEqual(effective(changed));
    } finally {
      await world.remove('APP', 'STREAM', name);
    }
  });

  function mayChange(key: string): boolean {
    const { edit }: Field = streamFields[key as StreamField];
    return edit.kind === 'fixed' || edit.since === undefined || supportsRelease(known, edit.since);
  }

  it.each(Object.entries(streamTemplates))('the template %s', async (_, template) => {
    const config = template.make({ name: 'T', replicas: 3, origins: ['ORIGIN'] });
    await world.make('APP', 'STREAM', config.name, streamRequest(typed(config)));
    const found = () => reported(config.name);
    if (supportsRelease(known, template.since)) await expect.poll(found).toEqual(effective(config));
    else await found();
    await world.remove('APP', 'STREAM', config.name);
  });
});
