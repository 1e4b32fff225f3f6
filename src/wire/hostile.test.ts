import { describe, expect } from 'vitest';
import { fc, test, tries } from '#testing/property.ts';
import { accountzReply } from './accountz.ts';
import { advisoryEvent } from './advisory.ts';
import { connzReply } from './connz.ts';
import type { Decoded, Family } from './decoded.ts';
import { departureEvent } from './events.ts';
import { bytes, recordings } from './fixtures/fixtures.ts';
import { gatewayzReply } from './gatewayz.ts';
import { healthzReply } from './healthz.ts';
import { idzReply } from './idz.ts';
import { accountJszReply, jszReply } from './jsz.ts';
import { leafzReply } from './leafz.ts';
import { successReply } from './ops/change.ts';
import { raftzReply } from './raftz.ts';
import { routezReply } from './routez.ts';
import { statszReply } from './statsz.ts';
import { apiInfoReply, streamNamesPage } from './stream-names.ts';
import { userInfoReply } from './user-info.ts';
import { varzReply } from './varz.ts';

/** Every reply type, with the name of its recorded replies. */
const families: readonly (readonly [Family<unknown>, string | null])[] = [
  [statszReply, 'STATSZ'],
  [varzReply, 'VARZ'],
  [jszReply, 'JSZ full'],
  [accountJszReply, 'ACCOUNT.JSZ'],
  [idzReply, 'IDZ'],
  [routezReply, 'ROUTEZ'],
  [gatewayzReply, 'GATEWAYZ'],
  [leafzReply, 'LEAFZ'],
  [accountzReply, 'ACCOUNTZ'],
  [healthzReply, 'HEALTHZ'],
  [raftzReply, 'RAFTZ APP'],
  [connzReply, 'CONNZ'],
  [userInfoReply, 'USER.INFO'],
  [streamNamesPage, 'STREAM.NAMES'],
  [successReply, 'STEPDOWN'],
  [apiInfoReply, null],
  [advisoryEvent, null],
  [departureEvent, null],
];

/** Expects a clean failure rather than a crash, with a reason that contains nothing from the payload. */
function expectOrderly(family: Family<unknown>, decoded: Decoded<unknown>, secret: string): void {
  if (decoded.ok || decoded.error.kind === 'refused') return;
  const { what, reason } = decoded.error.undecodable;
  expect(what).toBe(family.name);
  expect(reason).not.toBe('');
  expect(reason).not.toContain(secret);
}

/** Values that a broken or malicious server might send in place of any field. */
const replacement = fc.oneof(
  fc.constantFrom<unknown>(null, '', 'geheim', 0, -1, 0.5, 1e308, true, [], {}, [null], [[]], { geheim: 1 }),
  fc.constantFrom<unknown>('0001-01-01T00:00:00Z', '\u0000', '__proto__', 'x'.repeat(5000), 2 ** 60),
  fc.jsonValue({ maxDepth: 2 }),
);

type Path = readonly (string | number)[];

function pathsOf(value: unknown, path: Path = []): Path[] {
  if (typeof value !== 'object' || value === null) return [path];
  return [path, ...Object.entries(value).flatMap(([key, inner]) => pathsOf(inner, [...path, key]))];
}

function replaced(value: unknown, [key, ...rest]: Path, by: unknown): unknown {
  if (key === undefined) return by;
  if (typeof value !== 'object' || value === null) return by;
  const replica: Record<string, unknown> | unknown[] = Array.isArray(value) ? [...(value as unknown[])] : { ...value };
  const target = replica as Record<string | number, unknown>;
  target[key] = replaced(target[key], rest, by);
  return replica;
}

function samplesOf(family: Family<unknown>, recorded: string | null): readonly unknown[] {
  if (recorded !== null) return recordings.flatMap((recording) => recording.replies(recorded));
  return recordings.flatMap((recording) => recording.events).filter((event) => family.decode(event).ok);
}

describe.each(families.map(([family, recorded]) => ({ name: family.name, family, recorded })))(
  '$name',
  ({ family, recorded }) => {
    test.prop([fc.jsonValue()])('decodes any JSON as a value, an error response or undecodable', (value) => {
      expectOrderly(family, family.decode(value), 'geheim');
      expectOrderly(family, family.read(bytes(value)), 'geheim');
    });

    test.prop([fc.anything()])('never throws on arbitrary input', (value) => {
      expect(typeof family.decode(value).ok).toBe('boolean');
    });

    const samples = samplesOf(family, recorded);
    if (samples.length > 0) {
      test.prop([fc.nat(), fc.nat(), replacement], tries(300))(
        'decodes a reply with any one value replaced as a value, an error response or undecodable',
        (which, where, by) => {
          const sample = samples[which % samples.length];
          const paths = pathsOf(sample);
          const spoilt = replaced(sample, paths[where % paths.length] ?? [], by);
          expectOrderly(family, family.decode(spoilt), 'geheim');
          expectOrderly(family, family.read(bytes(spoilt)), 'geheim');
        },
      );

      test.prop([fc.nat(), fc.nat(), fc.nat()])(
        'decodes a truncated or corrupted reply as undecodable or as a value',
        (which, from, to) => {
          const payload = bytes(samples[which % samples.length]);
          const cut = payload.subarray(0, from % payload.byteLength);
          expect(family.read(cut)).toMatchObject({ ok: false, error: { kind: 'undecodable' } });
          const torn = Uint8Array.from(payload);
          torn[from % torn.byteLength] = to % 256;
          expectOrderly(family, family.read(torn), 'geheim');
        },
      );
    }
  },
);
