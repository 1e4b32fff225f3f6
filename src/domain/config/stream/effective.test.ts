import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { source } from '#testing/asset-config/sources.ts';
import { test } from '#testing/property.ts';
import { limitsOf } from '#testing/server-limits.ts';
import { parseVersion } from '#domain/base/version.ts';
import type { ServerLimits } from '#domain/replies/jsz.ts';
import { hour, minute, second } from '#domain/config/schema/duration.ts';
import { effectiveStream, normalizeForTools } from './effective.ts';
import { streamConfig, streamFields, type StreamConfig } from './fields.ts';

type Given = Partial<StreamConfig>;
const made = (
  given: Given,
  version = '2.15.1',
  origin: StreamConfig | null = null,
  serverLimits: ServerLimits | null = null,
) =>
  effectiveStream(streamConfig({ name: 'S', subjects: ['s'], ...given }), {
    version: parseVersion(version),
    find: () => origin,
    serverLimits,
  });
const sources = [source({ name: 'A' })];
const mirrored = { subjects: [], mirror: source({ name: 'A' }) };

test.prop([anyConfig(streamFields)])('the effective configuration is idempotent', (given) => {
  const once = effectiveStream(given, { version: null, find: () => null, serverLimits: null });
  const again = effectiveStream(once, { version: null, find: () => null, serverLimits: null });
  expect(again).toEqual(once);
  expect(normalizeForTools(once)).toEqual(once);
});

test.prop([anyConfig(streamFields)])("the effective configuration keeps a stream's defining fields", (given) => {
  const {
    name,
    storage,
    retention,
    sources: from,
    mirror,
    metadata,
  } = effectiveStream(given, {
    version: null,
    find: () => null,
    serverLimits: null,
  });
  expect({ name, storage, retention, from, mirror, metadata }).toEqual({
    ...{ name: given.name, storage: given.storage, retention: given.retention },
    ...{ from: given.sources, mirror: given.mirror, metadata: given.metadata },
  });
});

describe('defaults', () => {
  it.each<[string, Given, string, Given]>([
    ['the name as the subject', { subjects: [] }, '2.15.1', { subjects: ['S'] }],
    ['no subject without a name', { name: '', subjects: [] }, '2.15.1', { subjects: [] }],
    ['no subject for a mirror', mirrored, '2.15.1', { subjects: [] }],
    ['no subject with sources', { subjects: [], sources }, '2.15.1', { subjects: [] }],
    ['two minutes', {}, '2.15.1', { duplicateWindow: 2 * minute }],
    ['the max age if it is shorter', { maxAge: minute }, '2.15.1', { duplicateWindow: minute }],
    ['two minutes if the max age is the same', { maxAge: 2 * minute }, '2.15.1', { duplicateWindow: 2 * minute }],
    ['the requested value', { duplicateWindow: hour, maxAge: minute }, '2.15.1', { duplicateWindow: hour }],
    ['no window for a mirror', mirrored, '2.9.10', { duplicateWindow: 0 }],
    ['no window with sources', { sources }, '2.14.0', { duplicateWindow: 0 }],
    ['a window with sources on older servers', { sources }, '2.12.9', { duplicateWindow: 2 * minute }],
    ['one replica', { replicas: 0 }, '2.15.1', { replicas: 1 }],
    [
      'everything to republish',
      { republish: { source: '', destination: 'r.>', headersOnly: true } },
      '2.15.1',
      {
        republish: { source: '>', destination: 'r.>', headersOnly: true },
      },
    ],
  ])('%s', (_, given, version, expected) => {
    expect(made(given, version)).toMatchObject(expected);
  });
});

describe('with a server limit', () => {
  const limits = limitsOf({ duplicateWindow: minute });
  it.each<[string, Given, Given]>([
    ['the window is as long as that', {}, { duplicateWindow: minute }],
    ['or as long as the max age', { maxAge: 30 * second }, { duplicateWindow: 30 * second }],
    ['the requested value is kept', { duplicateWindow: hour }, { duplicateWindow: hour }],
  ])('%s', (_, given, expected) => {
    expect(made(given, '2.15.3', null, limits)).toMatchObject(expected);
  });
});

describe('silent adjustments', () => {
  const nothing = { cluster: '', tags: [], preferred: '' };
  it.each<[string, Given, Given]>([
    [
      'limits below -1',
      { maxMsgs: -2, maxBytes: -7, maxMsgSize: -3 },
      { maxMsgs: 'unlimited', maxBytes: 'unlimited', maxMsgSize: 'unlimited' },
    ],
    [
      'limits of zero',
      { maxConsumers: 0, maxMsgsPerSubject: 0 },
      { maxConsumers: 'unlimited', maxMsgsPerSubject: 'unlimited' },
    ],
    ['an empty placement', { placement: nothing }, { placement: null }],
    [
      'a placement of one tag stays',
      { placement: { ...nothing, tags: ['a'] } },
      { placement: { ...nothing, tags: ['a'] } },
    ],
    ['limits of nothing', { consumerLimits: { inactiveThreshold: 0, maxAckPending: 0 } }, { consumerLimits: null }],
    [
      'markers enable TTLs and roll-ups',
      { subjectDeleteMarkerTtl: second, denyPurge: true },
      { allowMsgTtl: true, allowRollup: true, denyPurge: false },
    ],
    [
      'schedules enable roll-ups',
      { allowMsgSchedules: true, denyPurge: true },
      { allowRollup: true, denyPurge: false, allowMsgTtl: false },
    ],
    [
      'sealing clears the max age and keeps all messages',
      { sealed: true, maxAge: hour, allowRollup: true },
      { maxAge: 0, discard: 'new', denyDelete: true, denyPurge: true, allowRollup: false },
    ],
  ])('%s', (_, given, expected) => {
    expect(made(given)).toMatchObject(expected);
  });

  it('republishing everything follows the transform of the only subject, even if that is the stream name', () => {
    const republish = { source: '', destination: '>', headersOnly: false };
    const subjectTransform = { source: 'S', destination: 't' };
    const followed = { source: 't', destination: 't', headersOnly: false };
    expect(made({ republish, subjectTransform, subjects: ['S'] }).republish).toEqual(followed);
    expect(made({ republish, subjectTransform, subjects: [] }).republish).toEqual(followed);
    expect(made({ republish, subjectTransform, subjects: ['S', 'T'] }).republish).toMatchObject({ destination: '>' });
  });

  it('a mirror inherits direct get from its upstream when that is known and local', () => {
    const direct = streamConfig({ name: 'A', allowDirect: true });
    expect(made(mirrored, '2.15.1', direct).mirrorDirect).toBe(true);
    expect(made({ ...mirrored, mirrorDirect: true }, '2.15.1', streamConfig({ name: 'A' })).mirrorDirect).toBe(false);
    expect(made({ ...mirrored, mirrorDirect: true }).mirrorDirect).toBe(true);
    const external = { api: 'hub.api', deliver: '' };
    expect(made({ subjects: [], mirror: source({ name: 'A', external }) }, '2.15.1', direct).mirrorDirect).toBe(false);
  });
});
