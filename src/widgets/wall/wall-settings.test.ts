import * as v from 'valibot';
import { expect, it } from 'vitest';
import { wallDraftSchema } from '#domain/session/access/walls.ts';
import { fc, test } from '#testing/property.ts';
import { defaultWallSettings, readWallSettings, suggestedScale, wallPages, wallQuery } from './wall-settings.ts';

const anySettings = fc.record({
  pages: fc.shuffledSubarray([...wallPages], { minLength: 1 }).map(([first, ...rest]) => [first!, ...rest] as const),
  rotate: fc.integer({ min: 5, max: 3600 }).map((seconds) => seconds * 1000),
  scale: fc.integer({ min: 60, max: 150 }).map((percent) => percent / 100),
  theme: fc.constantFrom('dark', 'light'),
  language: fc.constantFrom(null, 'en', 'zh-CN'),
  timeZone: fc.constantFrom(null, 'UTC', 'Etc/GMT+5', ...Intl.supportedValuesOf('timeZone')),
});

test.prop([anySettings])('settings survive their address, and the service accepts them', (settings) => {
  const query = wallQuery(settings);
  expect(readWallSettings(`?wall=a1&${query}`)).toEqual({ settings, faults: [] });
  expect(v.is(wallDraftSchema, { name: 'Lobby', query })).toBe(true);
});

it('leaves defaults out of the address', () => {
  expect(wallQuery(defaultWallSettings)).toBe('');
});

it('reads what people write by hand', () => {
  expect(readWallSettings('pages=Lag, events,lag&rotate=2m&lang=ZH-cn').settings).toMatchObject({
    pages: ['lag', 'events'],
    rotate: 120_000,
    language: 'zh-CN',
  });
});

it.each([
  ['invalid', 'pages', 'lag,nothing'],
  ['invalid', 'pages', ''],
  ['invalid', 'rotate', '4'],
  ['invalid', 'rotate', '2h'],
  ['invalid', 'scale', ''],
  ['invalid', 'scale', '9'],
  ['invalid', 'theme', 'blue'],
  ['invalid', 'lang', 'fr'],
  ['invalid', 'tz', 'Mars/Olympus'],
  ['unknown', 'colour', 'red'],
  ['unknown', 'constructor', '1'],
])('reports the %s parameter %s=%s and keeps the default', (kind, name, value) => {
  expect(readWallSettings(`${name}=${value}`)).toEqual({
    settings: defaultWallSettings,
    faults: [{ kind, name, value }],
  });
});

it.each([
  [75, 5, 1, true],
  [55, 5, 1.35, true],
  [55, 3, 0.8, true],
  [85, 1, 0.6, true],
  [32, 8, 1.5, false],
])('suggests for %d inches at %d m the scale %d, which is enough: %s', (inches, metres, scale, isEnough) => {
  expect(suggestedScale(inches, metres)).toEqual({ scale, isEnough });
});
