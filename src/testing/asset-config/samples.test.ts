import { describe, expect, it } from 'vitest';
import { deepEqual } from '../../domain/base/equality';
import { consumerFields } from '../../domain/config/consumer/fields';
import type { ConfigFields, Shape, Shapes } from '../../domain/config/schema/field';
import { streamFields } from '../../domain/config/stream/fields';
import { isRecord } from '../../lib/is-record';
import { consumerSamples, moreConsumerSamples } from './consumer-samples';
import { moreStreamSamples, streamSamples } from './stream-samples';

/** Every place of a catalogue that can be set: each word of a choice, each field of a part. */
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

/** The places that a configuration sets to something else than their default. */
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
  /** Cannot be set at creation by any request of a client. */
  readonly never: readonly string[];
  /** May be changed, but not by giving another configuration. */
  readonly otherwise: readonly string[];
}

describe.each<[string, Catalogue]>([
  [
    'streams',
    {
      fields: streamFields,
      samples: [...Object.values(streamSamples), ...Object.values(moreStreamSamples)],
      always: ['name'],
      // Refused by 2.15.1 wherever it is set; a stream is sealed later only.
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
      // The servers' own.
      never: ['direct', 'sourcing'],
      otherwise: ['pauseUntil'],
    },
  ],
])('the samples that real servers are tried with, of %s', (_, { fields, samples, always, never, otherwise }) => {
  it('set every field, every word of every choice and every part of a part', () => {
    const set = new Set([...always, ...never, ...samples.flatMap((sample) => setIn(fields, sample.set))]);
    expect(placesOf(fields).filter((place) => !set.has(place))).toEqual([]);
  });

  it('change every field that may be changed', () => {
    const changed = new Set([...otherwise, ...samples.flatMap(({ edit }) => Object.keys(edit ?? {}))]);
    const editable = Object.entries(fields).filter(([, { edit }]) => edit.kind !== 'fixed');
    expect(editable.map(([key]) => key).filter((key) => !changed.has(key))).toEqual([]);
  });
});
