import { describe, expect, it } from 'vitest';
import { aCluster } from '#testing/builders.ts';
import { fc, test } from '#testing/property.ts';
import { modelOf } from '#testing/replay.ts';
import { faults, type FaultRange } from './server-faults.ts';
import { features } from './server-features.ts';
import {
  allHave,
  anyHas,
  fixFor,
  hasFault,
  hasFeature,
  isKnownToHave,
  isKnownToLack,
  lowestVersion,
  newestOf,
  parseVersion,
} from './version.ts';

const newest = (...versions: string[]) => newestOf(versions.map((version) => ({ version })))?.server.version;

describe('versions', () => {
  it.each(['', '2', '2.10', '2.10.x', 'dev', '2.10.27 ', '99999999.1.1'])('reject %j', (text) => {
    expect(parseVersion(text)).toBeNull();
  });

  it('are ordered by number, releases after their pre-releases', () => {
    const ordered = [
      '2.9.10',
      '2.10.2',
      '2.10.27',
      '2.15.0-alpha',
      '2.15.0-beta.2',
      '2.15.0-beta.10',
      '2.15.0',
      '2.15.1',
    ];
    expect(ordered.map((_, index) => newest(...ordered.slice(0, index + 1)))).toEqual(ordered);
  });

  it('ignore build metadata', () => {
    expect(parseVersion('v2.15.1+git.abc')).toEqual({ major: 2, minor: 15, patch: 1, pre: '' });
  });

  const version = fc
    .tuple(fc.nat(3), fc.nat(20), fc.nat(30), fc.constantFrom('', '-a', '-b', '-b.1', '-1', '-b.2'))
    .map(([major, minor, patch, pre]) => `${major}.${minor}.${patch}${pre}`);
  test.prop([version, version, version])('are totally ordered', (a, b, c) => {
    expect([newest(b, c, a), newest(c, b, a)]).toEqual([newest(a, b, c), newest(a, b, c)]);
  });
});

describe('the table', () => {
  it('names only releases, and the ranges of a fault in order', () => {
    const bounds = Object.values<readonly FaultRange[]>(faults).map((ranges) =>
      ranges.flatMap(({ from, fixed }) => [from ?? [], fixed ?? []].flat()),
    );
    for (const release of [...Object.values(features), ...bounds.flat()]) expect(parseVersion(release)?.pre).toBe('');
    for (const all of bounds) expect(all.map((_, index) => newest(...all.slice(0, index + 1)))).toEqual(all);
  });

  it.each([null, undefined, '', 'dev'])(
    'gives a guard no feature and every fault of %j, and a display neither',
    (text) => {
      expect([hasFeature(text, 'idz'), hasFault(text, 'cancelSkips')]).toEqual([false, true]);
      expect([isKnownToLack(text, 'idz'), isKnownToHave(text, 'cancelSkips')]).toEqual([false, false]);
      expect(fixFor(text, 'cancelSkips')).toBeNull();
    },
  );

  it.each([
    ['2.12.15', false, true],
    ['2.14.0-RC.1', false, false],
    ['2.14.0+x', true, false],
    ['3.0.0', true, false],
  ])('says of a feature of 2.14 that %s has it: %s, and is known to lack it: %s', (text, has, lacks) => {
    expect([hasFeature(text, 'consumerReset'), isKnownToLack(text, 'consumerReset')]).toEqual([has, lacks]);
  });

  it.each([
    ['2.11.11', false, null],
    ['2.11.12', true, '2.14.10'],
    ['2.14.10', false, null],
    ['2.15.0-beta.1', true, '2.15.3'],
    ['2.15.3-RC.1', true, null],
    ['2.15.3', false, null],
    ['3.0.0', false, null],
  ])('says of a fault in two lines that %s has it: %s, and names the fix %s', (text, has, fix) => {
    expect([hasFault(text, 'purgesInterest'), fixFor(text, 'purgesInterest')]).toEqual([has, fix]);
    expect(isKnownToHave(text, 'purgesInterest')).toBe(fix !== null);
  });

  it('counts a fault that only a newer server has', () => {
    expect(anyHas(['2.10.14', '2.10.27'].map(parseVersion), 'filtersForgotten')).toBe(true);
    expect(anyHas(['2.10.14', '2.12.4'].map(parseVersion), 'filtersForgotten')).toBe(false);
  });

  it('gives servers a feature only if each that responds is known to have it', () => {
    const responding = (...all: (string | null)[]) =>
      all.map((version) => ({ version, presence: { kind: 'answering' } }));
    expect(allHave(responding('2.11.0', '2.15.1'), 'preferredLeader')).toBe(true);
    for (const other of ['2.10.27', null]) expect(allHave(responding('2.15.1', other), 'preferredLeader')).toBe(false);
  });
});

describe('the lowest version', () => {
  const mixed = aCluster().withServers('n1', 'n2').withServer('n3', { version: '2.10.27' });

  it('is that of the oldest responding server', () => {
    expect(lowestVersion(modelOf(mixed.poll(0), 100).servers.values())).toMatchObject({ minor: 10, patch: 27 });
    expect(
      lowestVersion(modelOf([...mixed.poll(0), ...mixed.kill('n3').poll(100)], 200).servers.values()),
    ).toMatchObject({ minor: 15 });
  });

  it('is unknown when no server responds or a version cannot be parsed', () => {
    expect(lowestVersion(modelOf([], 100).servers.values())).toBeNull();
    expect(lowestVersion(modelOf(mixed.changeServer('n1', { version: '?' }).poll(0), 100).servers.values())).toBeNull();
  });
});
