import { expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { source } from '#testing/asset-config/sources.ts';
import { test } from '#testing/property.ts';
import { parseVersion } from '#domain/base/version.ts';
import { streamChanges } from './diff.ts';
import { streamConfig, streamFields, type StreamConfig } from './fields.ts';

const config = anyConfig(streamFields);

test.prop([config, config])('every rejected change is to a restricted field', (before, after) => {
  for (const { field, mark } of streamChanges(before, after, null))
    if (mark.kind === 'cannotChange') expect(streamFields[field].edit).toMatchObject({ why: mark.why });
});

test.prop([config, config])('a change allowed on older servers is never rejected on newer ones', (before, after) => {
  const refused = (version: string) =>
    streamChanges(before, after, parseVersion(version))
      .filter(({ mark }) => mark.kind === 'cannotChange')
      .map(({ field }) => field);
  const [oldest, newest] = [refused('2.9.0'), refused('2.15.1')];
  expect(newest.filter((field) => !oldest.includes(field))).toEqual([]);
});

it.each<[Partial<StreamConfig>, Partial<StreamConfig>, string, string]>([
  [{}, { retention: 'interest' }, '2.9.25', 'cannotChange'],
  [{}, { retention: 'interest' }, '2.10.0', 'free'],
  [{ retention: 'interest' }, {}, '2.9.25', 'cannotChange'],
  [{ retention: 'workqueue' }, {}, '2.15.1', 'cannotChange'],
  [{ mirror: source({ name: 'M' }) }, {}, '2.11.9', 'cannotChange'],
  [{ mirror: source({ name: 'M' }) }, {}, '2.12.0', 'cannotUndo'],
  [{}, { mirror: source({ name: 'M' }) }, '2.15.1', 'cannotChange'],
  [{}, { republish: { source: '', destination: 'a.>', headersOnly: false } }, '2.9.25', 'cannotChange'],
  [{}, { republish: { source: '', destination: 'a.>', headersOnly: false } }, '2.10.0', 'free'],
  [{ sealed: true }, {}, '2.15.1', 'cannotChange'],
  [{}, { allowMsgSchedules: true }, '2.15.1', 'cannotUndo'],
  [{ allowMsgTtl: true }, {}, '2.15.1', 'cannotChange'],
  [{}, { persistMode: 'async' }, '2.15.1', 'cannotChange'],
])('from %j to %j on %s: %s', (before, after, version, kind) => {
  const [change, ...others] = streamChanges(streamConfig(before), streamConfig(after), parseVersion(version));
  expect(change?.mark.kind).toBe(kind);
  expect(others).toEqual([]);
});
