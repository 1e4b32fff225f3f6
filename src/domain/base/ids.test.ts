import { describe, expect, it } from 'vitest';
import { fc, test } from '#testing/property.ts';
import { accountId, consumerKey, consumerName, domainName, streamKey, streamName, streamPlace } from './ids.ts';

/** Names as the decoders allow them: no control characters, and never empty except for the unnamed domain. */
const name = fc.string({ minLength: 1, unit: 'grapheme' }).map((text) => text.replace(/\p{Cc}/gu, '_'));

describe('a stream key', () => {
  test.prop([fc.oneof(fc.constant(''), name), name, name])(
    'round-trips its domain, account and name',
    (domain, account, stream) => {
      const place = { domain: domainName(domain), account: accountId(account), name: streamName(stream) };
      expect(streamPlace(streamKey(place.domain, place.account, place.name))).toEqual(place);
    },
  );

  test.prop([fc.array(name, { minLength: 6, maxLength: 6 })])(
    'differs for a different domain, account or name',
    (names) => {
      const [a = '', b = '', c = '', d = '', e = '', f = ''] = names;
      const one = streamKey(domainName(a), accountId(b), streamName(c));
      const other = streamKey(domainName(d), accountId(e), streamName(f));
      expect(one === other).toBe(a === d && b === e && c === f);
    },
  );

  it('distinguishes parts that would collide if simply joined', () => {
    const joined = [
      ['a', 'b c', 'd'],
      ['a b', 'c', 'd'],
      ['', 'a.b', 'c d'],
    ] as const;
    const keys = joined.map(([domain, account, stream]) =>
      streamKey(domainName(domain), accountId(account), streamName(stream)),
    );
    expect(new Set(keys).size).toBe(3);
  });

  it('has empty parts when it identifies nothing', () => {
    expect(streamPlace(streamKey(domainName(''), accountId(''), streamName('')))).toEqual({
      domain: '',
      account: '',
      name: '',
    });
  });
});

describe('a consumer key', () => {
  const key = (stream: string, consumer: string) =>
    consumerKey(streamKey(domainName(''), accountId('APP'), streamName(stream)), consumerName(consumer));

  it('includes the stream, so same-named consumers on two streams differ', () => {
    expect(key('A', 'C')).not.toBe(key('B', 'C'));
    expect(key('A', 'C')).not.toBe(key('A', 'D'));
    expect(key('A', 'C')).toBe(key('A', 'C'));
  });
});
