import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { count } from '#domain/base/count.ts';
import { ackBody, fetchLimits, parseAckSubject } from './consume.ts';

describe('an ack subject', () => {
  const facts = { times: 2, sequence: 7, delivery: 9, at: 1_795_275_542_755, pending: 498 };

  it('yields the delivery metadata, with or without the domain and account prefix', () => {
    expect(parseAckSubject('$JS.ACK.S.C.2.7.9.1795275542755735181.498')).toEqual(facts);
    expect(parseAckSubject('$JS.ACK.hub.hash.S.C.2.7.9.1795275542755735181.498')).toEqual(facts);
    expect(parseAckSubject('$JS.ACK._.hash.S.C.2.7.9.1795275542755735181.498.random')).toEqual(facts);
  });

  it('keeps sequences beyond 2^53 exact', () => {
    expect(parseAckSubject(`$JS.ACK.S.C.1.${2n ** 60n}.1.0.0`)?.sequence).toBe(2n ** 60n);
  });

  it('is not recognized in other subjects', () => {
    for (const text of [
      '',
      'a',
      '$JS.ACK',
      '$JS.ACK.S.C.2.7.9.x.498',
      '$JS.NAK.S.C.2.7.9.1.498',
      '_INBOX.S.C.1.1.1.1.1.1',
    ])
      expect(parseAckSubject(text)).toBeNull();
  });
});

describe('an ack body', () => {
  it("uses the server's format", () => {
    expect(ackBody({ kind: 'acknowledge' })).toBe('+ACK');
    expect(ackBody({ kind: 'negative', delay: 0 })).toBe('-NAK');
    expect(ackBody({ kind: 'negative', delay: 1500 })).toBe('-NAK {"delay": 1500000000}');
    expect(ackBody({ kind: 'terminate', reason: '' })).toBe('+TERM');
    expect(ackBody({ kind: 'terminate', reason: 'bad' })).toBe('+TERM bad');
    expect(ackBody({ kind: 'inProgress' })).toBe('+WPI');
  });
});

describe('delivery metadata at the limits', () => {
  const uint64 = fc.bigInt({ min: 0n, max: 2n ** 64n - 1n });
  const token = fc.stringMatching(/^[^\s.]{1,8}$/);

  test.prop([token, token, uint64, uint64, uint64, uint64, fc.nat(1_000), fc.nat(2)])(
    'is parsed exactly from both subject formats',
    (stream, consumer, sequence, delivery, pending, nanoseconds, times, form) => {
      const numbers = [times, sequence, delivery, nanoseconds, pending].join('.');
      const names = `${stream}.${consumer}`;
      const reply = [`$JS.ACK.${names}.${numbers}`, `$JS.ACK._.hash.${names}.${numbers}`, `$JS.ACK.hub.hash.${names}.${numbers}.rnd`][form]; // oxfmt-ignore
      expect(parseAckSubject(reply ?? '')).toEqual({
        times,
        sequence: count(sequence),
        delivery: count(delivery),
        pending: count(pending),
        at: Number(nanoseconds / 1_000_000n),
      });
    },
  );

  it.each([
    '$JS.ACK.S.C.1.2.3.4',
    '$JS.ACK.S.C.1.2.3.4.5.6',
    '$JS.ACK.S.C.1.2.3.-4.5',
    '$JS.ACK.S.C.1.2.3.4.',
    '$JS.ACK.S.C.1.2.3. 4.5',
    '$JS.ACK.S.C.1.2.3.4.0x5',
    '$JS.ACK.S.C.1.2.3.4.٥',
    `$JS.ACK.S.C.1.2.3.4.${'9'.repeat(21)}`,
    '$js.ack.S.C.1.2.3.4.5',
    ' $JS.ACK.S.C.1.2.3.4.5',
  ])('is null for %s', (reply) => {
    expect(parseAckSubject(reply)).toBeNull();
  });

  test.prop([fc.string(), fc.array(fc.string())])('is parsed from any text without throwing', (text, rest) => {
    expect(() => parseAckSubject(`$JS.ACK.${[text, ...rest].join('.')}`)).not.toThrow();
  });

  test.prop([fc.oneof(fc.nat(), fc.double({ min: 0, max: 86_400_000, noNaN: true }))])(
    'gives a NAK delay in whole nanoseconds',
    (delay) => {
      const body = ackBody({ kind: 'negative', delay });
      expect(body).toMatch(/^-NAK( \{"delay": \d+\})?$/);
      const sent = Number(/\d+/.exec(body)?.[0] ?? 0);
      expect(Math.abs(sent - delay * 1_000_000)).toBeLessThanOrEqual(0.5);
    },
  );
});

it('a fetch requests no more than the consumer allows or the screen can show', () => {
  const limits = (maxRequestBatch: number, maxRequestExpires: number) =>
    Object.values(fetchLimits({ maxRequestBatch, maxRequestExpires }));
  expect(limits(0, 0)).toEqual([100, 30]);
  expect(limits(5, 2_500_000_000)).toEqual([5, 2]);
  expect(limits(5000, 60_000_000_000)).toEqual([100, 30]);
  expect(Object.values(fetchLimits(null))).toEqual([100, 30]);
});
