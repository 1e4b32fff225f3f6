import { describe, expect, it } from 'vitest';
import { streamFields } from '#domain/config/stream/fields.ts';
import { readStreamConfig } from '#domain/config/stream/wire.ts';
import { relocateUnknownFields } from './unknown-fields.ts';

const present = readStreamConfig({
  name: 'S',
  later: 1,
  sources: [
    { name: 'A', newer: 'of A' },
    { name: 'B', newer: 'of B' },
  ],
});
const [a, b] = present.config.sources;
const inSources = (sources: typeof present.config.sources) =>
  relocateUnknownFields(streamFields, present, { ...present.config, sources });

describe('fields unknown to the console', () => {
  it('stay in place when nothing is reordered', () => {
    expect(relocateUnknownFields(streamFields, present, { ...present.config, maxMsgs: 5 })).toEqual(present.unknown);
  });

  it('follow their source, even if it was edited', () => {
    expect(
      inSources([
        { ...b!, filterSubject: 'x' },
        { ...a!, name: 'C' },
      ]),
    ).toEqual([
      { path: ['later'], value: 1 },
      { path: ['sources', 0, 'newer'], value: 'of B' },
    ]);
  });
});
