import { describe, expect, it } from 'vitest';
import { anyConfig } from '#testing/asset-config/any-config.ts';
import { source } from '#testing/asset-config/sources.ts';
import { test } from '#testing/property.ts';
import { parseVersion, supportsRelease, type SinceRelease } from '#domain/base/version.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { defaults } from './config.ts';
import { codeOfUnknownField, unsupportedFields } from './release.ts';

const releases: readonly SinceRelease[] = ['2.9', '2.10', '2.11', '2.12', '2.14', '2.15'];

describe.each(releases.map((since, index) => ({ since, before: releases[index - 1] })))(
  'a feature added in $since',
  ({ since, before }) => {
    it('is supported from that release on, including betas', () => {
      for (const version of [`${since}.0`, `${since}.31`, `v${since}.0-beta.1`, `${since}.0-RC.2`, '2.99.0', '3.0.0'])
        expect(supportsRelease(parseVersion(version), since)).toBe(true);
    });

    it('is not supported earlier', () => {
      for (const version of ['1.4.1', '2.8.4', ...(before === undefined ? [] : [`${before}.999`])])
        expect(supportsRelease(parseVersion(version), since)).toBe(false);
    });

    it('is left to the server when the version is unknown', () => {
      expect(supportsRelease(null, since)).toBe(true);
    });
  },
);

it.each([
  ['2.11.9', null],
  ['2.12.0', 10025],
  ['2.15.1', 10025],
  ['unreadable', 10025],
])('error code of %s for an unknown field: %s', (version, code) => {
  expect(codeOfUnknownField(parseVersion(version))).toBe(code);
});

describe('finding unsupported fields', () => {
  test.prop([anyConfig(streamFields)])('finds none on the latest or an unknown version', (config) => {
    expect(unsupportedFields(streamFields, config, parseVersion('2.15.0'))).toEqual([]);
    expect(unsupportedFields(streamFields, config, null)).toEqual([]);
  });

  test.prop([anyConfig(streamFields)])('finds fewer the newer the servers are', (config) => {
    const found = releases.map((since) =>
      unsupportedFields(streamFields, config, parseVersion(`${since}.0`)).map(({ path }) => path),
    );
    for (const [index, paths] of found.entries())
      for (const path of paths) {
        const before: readonly string[] = found[index - 1] ?? paths;
        // On an older version the entire parent object may be unsupported.
        expect(before.some((one) => path === one || path.startsWith(`${one}.`))).toBe(true);
      }
  });

  it('reports the innermost unsupported path', () => {
    const consumer = { name: '', deliverSubject: '' };
    const config = streamConfig({
      sources: [
        source({ name: 'A' }),
        source({ name: 'B', consumer, subjectTransforms: [{ source: '', destination: '' }] }),
      ],
    });
    expect(unsupportedFields(streamFields, config, parseVersion('2.9.0'))).toEqual([
      { path: 'sources.1.subjectTransforms', since: '2.10' },
      { path: 'sources.1.consumer', since: '2.14' },
    ]);
    expect(unsupportedFields(streamFields, config, parseVersion('2.10.0'))).toEqual([
      { path: 'sources.1.consumer', since: '2.14' },
    ]);
  });

  it('covers enum values too', () => {
    const fields = {
      mode: { kind: 'choice', wire: 'mode', since: '2.9', options: { old: '2.9', young: '2.12' }, default: 'old' },
    } as const;
    expect(unsupportedFields(fields, { mode: 'young' }, parseVersion('2.11.0'))).toEqual([
      { path: 'mode', since: '2.12' },
    ]);
    expect(unsupportedFields(fields, { mode: 'young' }, parseVersion('2.12.0'))).toEqual([]);
  });

  it.each([null, 5, 'text', []])('finds none in %j', (nothing) => {
    expect(unsupportedFields(streamFields, nothing, parseVersion('2.9.0'))).toEqual([]);
    expect(unsupportedFields(streamFields, defaults(streamFields), parseVersion('2.9.0'))).toEqual([]);
  });
});
