import { describe, expect, it } from 'vitest';
import { deepEqual } from '#domain/base/equality.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import type { ConfigFields, Shape, Shapes } from '#domain/config/schema/field.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { isRecord } from '#lib/is-record.ts';
import { consumerSamples, moreConsumerSamples } from './consumer-samples.ts';
import { moreStreamSamples, streamSamples } from './stream-samples.ts';

/** Every settable path in a catalogue: each option of a choice and each nested field. */
function placesOf(fields: Shapes, prefix = ''): readonly string[] {
  return Object.entries(fields).flatMap(([key, shape]) => {
    const path = `${prefix}${key}`;
    if (shape.kind === 'part' || shape.kind === 'parts') return placesOf(shape.fields, `${path}.`);
    if (shape.kind !== 'choice') return [path];
    return Object.keys(shape.options)
      .filter((option) => option !== shape.default)
      .map((option) => `${path}=${option}`);
  });
}

/** The paths that a configuration sets to a non-default value. */
function setIn(fields: Shapes, config: object, prefix = ''): readonly string[] {
  return Object.entries(config).flatMap(([key, value]: readonly [string, unknown]) => {
    const shape: Shape | undefined = fields[key];
    if (shape === undefined || deepEqual(value, shape.default)) return [];
    const path = `${prefix}${key}`;
    if (shape.kind === 'part') return isRecord(value) ? setIn(shape.fields, value, `${path}.`) : [];
    if (shape.kind === 'parts')
      return Array.isArray(value) ? value.flatMap((item: object) => setIn(shape.fields, item, `${path}.`)) : [];
    return [shape.kind === 'choice' ? `${path}=${String(value)}` : path];
  });
}

interface Sample {
  readonly set: object;
  readonly edit: object | null;
}

interface Catalogue {
  readonly fields: ConfigFields;
  readonly samples: readonly Sample[];
  /** Set by every sample. */
  readonly always: readonly string[];
  /** Cannot be set by a client at creation. */
  readonly never: readonly string[];
  /** Can be changed, but not through a configuration update. */
  readonly otherwise: readonly string[];
}

describe.each<[string, Catalogue]>([
  [
    'streams',
    {
      fields: streamFields,
      samples: [...Object.values(streamSamples), ...Object.values(moreStreamSamples)],
      always: ['name'],
      // 2.15.1 always rejects a preferred server, and a stream can be sealed only after creation.
      never: ['placement.preferred', 'sealed'],
      otherwise: [],
    },
  ],
  [
    'consumers',
    {
      fields: consumerFields,
      samples: [...Object.values(consumerSamples), ...Object.values(moreConsumerSamples)],
      always: ['durableName', 'name', 'ackPolicy=explicit'],
      // Internal to the servers.
      never: ['direct', 'sourcing'],
      otherwise: ['pauseUntil'],
    },
  ],
])('the samples of %s tested on real servers', (_, { fields, samples, always, never, otherwise }) => {
  it('set every field, every option of every choice and every nested field', () => {
    const set = new Set([...always, ...never, ...samples.flatMap((sample) => setIn(fields, sample.set))]);
    expect(placesOf(fields).filter((place) => !set.has(place))).toEqual([]);
  });

  it('change every editable field', () => {
    const changed = new Set([...otherwise, ...samples.flatMap(({ edit }) => Object.keys(edit ?? {}))]);
    const editable = Object.entries(fields).filter(([, { edit }]) => edit.kind !== 'fixed');
    expect(editable.map(([key]) => key).filter((key) => !changed.has(key))).toEqual([]);
  });
});
