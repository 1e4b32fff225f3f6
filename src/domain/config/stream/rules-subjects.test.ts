import { describe, expect, it } from 'vitest';
import { anyText } from '#testing/asset-config/any-config.ts';
import { errorsOf, withExistingStreams } from '#testing/asset-config/stream-errors.ts';
import { fc, test } from '#testing/property.ts';
import { isSubject } from '#domain/base/subjects.ts';
import { streamConfig } from './fields.ts';

const of = (...subjects: readonly string[]) => errorsOf({ subjects });

describe('subjects', () => {
  it.each(['', '.', 'a.', '.a', 'a..b', '>.a', 'a.>.b', 'a b', 'a\tb', 'a.\n', ' ', 'a.\r.b', '\f'])(
    'must be valid: %j is reported at its index',
    (subject) => {
      expect(of(subject)).toEqual(['subjectInvalid subjects.0']);
      expect(of('s.a', subject, 's.b')).toEqual(['subjectInvalid subjects.1']);
    },
  );

  it.each(['a', '*', 'a.*.>', '漢字.🙂', 'a*', '>a', 'a.b*c', '\u00a0', '\u0001', '$', '__proto__'])(
    'may be %j',
    (subject) => {
      expect(of(subject)).toEqual([]);
    },
  );

  it.each([
    [['s.a', 's.b', 's.a'], 'subjectTwice subjects.2'],
    [['s.>', 's.>'], 'subjectTwice subjects.1'],
    [['s.a', 's.*'], 'subjectsOverlapEachOther subjects.1'],
    [['s.>', 's.a.b'], 'subjectsOverlapEachOther subjects.1'],
    [['s.*.a', 's.b.*'], 'subjectsOverlapEachOther subjects.1'],
    [['s.a', 's.b', 's.*.c', 's.d.>'], 'subjectsOverlapEachOther subjects.3'],
  ])('within one stream must not overlap: %j', (subjects, expected) => {
    expect(of(...subjects)).toEqual([expected]);
  });

  it.each([[['s', 's.*', 's.*.*', 's.*.*.>']], [['s.a', 's.b', 'S.a']], [['s.*.a', 's.*.b']], [['s.*', 's.a.>']]])(
    'that do not overlap are accepted: %j',
    (subjects) => {
      expect(of(...subjects)).toEqual([]);
    },
  );

  it('default to the stream name, which must not overlap other streams either', () => {
    const there = withExistingStreams({ name: 'OTHER', subjects: ['S'] });
    expect(errorsOf({ subjects: [] }, there)).toEqual(['subjectsOverlapStream subjects.0']);
    expect(errorsOf({ subjects: ['s'] }, there)).toEqual([]);
  });

  it('that overlap another stream are each reported once, with that stream', () => {
    const there = withExistingStreams(
      { name: 'A', subjects: ['a.>'] },
      { name: 'B', subjects: ['b', '*.x'] },
      { name: 'C' },
    );
    expect(errorsOf({ subjects: ['c', 'a.y', 'a.x'] }, there)).toEqual([
      'subjectsOverlapStream subjects.1',
      'subjectsOverlapStream subjects.2',
    ]);
  });

  it("do not conflict with the stream's own current subjects", () => {
    const there = withExistingStreams({ name: 'S', subjects: ['s.>'] });
    const edited = { config: streamConfig({ name: 'S', subjects: ['s.>'] }), members: [], consumers: [] };
    expect(errorsOf({ subjects: ['s.>', 't'] }, { ...there, edited })).toEqual([]);
  });
});

describe('system subjects', () => {
  it.each(['$JS.>', '$JS.API.>', '$JS.*', '$JSC.x', '$NRG.>', '*.API.>', '$JS.EVENT', '$JS.*.x', '*.x'])(
    'that JetStream responds on require no-ack: %s',
    (subject) => {
      const found = of(subject).filter((one) => !one.startsWith('subjectOfSystem'));
      expect(found).toEqual(['subjectOfJetStreamNeedsNoAck subjects.0 noAck']);
      expect(errorsOf({ subjects: [subject], noAck: true })).toEqual([]);
    },
  );

  it.each(['$SYS.>', '$SYS.REQ.>', '$SYS.ACCOUNT', '*.REQ'])(
    'of the system account also require no-ack: %s',
    (subject) => {
      expect(of(subject)).toContain('subjectOfSystemNeedsNoAck subjects.0 noAck');
      expect(errorsOf({ subjects: [subject], noAck: true })).toEqual([]);
    },
  );

  it.each([
    '$JS.EVENT.>',
    '$JS.EVENT.ADVISORY.*',
    '$SYS.ACCOUNT.>',
    '$SYS.ACCOUNT.A.CONNECT',
    '$KV.x.>',
    '$JSX',
    '$js.x',
  ])('for events, and lookalikes, are unrestricted: %s', (subject) => {
    expect(of(subject)).toEqual([]);
  });

  it.each([
    [{ noAck: false, replicas: 1 }, ['allSubjectsNeedNoAck subjects.0 noAck']],
    [{ noAck: true, replicas: 3 }, ['allSubjectsNeedOneReplica subjects.0 replicas']],
    [
      { noAck: false, replicas: 3 },
      ['allSubjectsNeedNoAck subjects.0 noAck', 'allSubjectsNeedOneReplica subjects.0 replicas'],
    ],
    [{ noAck: true, replicas: 0 }, []],
    [{ noAck: true, replicas: 1 }, []],
  ])('captured by the full wildcard: %j', (given, expected) => {
    expect(errorsOf({ subjects: ['>'], ...given })).toEqual(expected);
  });
});

describe("a stream's subject transform", () => {
  it.each([
    [{ source: 's.*', destination: 't.$1' }, []],
    [{ source: '', destination: '' }, []],
    [{ source: 's..a', destination: '' }, ['transformSource subjectTransform.source']],
    [{ source: 's a', destination: 't' }, ['transformSource subjectTransform.source']],
    [{ source: 's.*', destination: 't.$2' }, ['transformDestination subjectTransform.destination']],
    [{ source: 's.*', destination: 't. $1' }, ['transformDestination subjectTransform.destination']],
    [
      { source: 's..*', destination: 't.$1' },
      ['transformSource subjectTransform.source', 'transformDestination subjectTransform.destination'],
    ],
  ])('%j', (subjectTransform, expected) => {
    expect(errorsOf({ subjectTransform })).toEqual(expected);
  });
});

describe('republishing', () => {
  const cycle = 'republishCycle republish.destination subjects';
  const invalid = 'republishInvalid republish.destination republish.source';
  it.each([
    ['s.>', 'r.>', []],
    ['', 'r.>', []],
    ['>', 'r.>', []],
    ['s.*', 'r.$1', []],
    ['s.>', 's.r.>', [cycle]],
    ['s.a', 's.b', [cycle]],
    ['s.>', '>', [cycle]],
    ['s.>', 'r', [invalid]],
    ['s.*', 'r.$2', [invalid]],
    ['', 'r', [invalid]],
    ['s..a', 'r', [invalid]],
    ['s.a', 's.$1', [cycle, invalid]],
  ])('from %j to %j', (source, destination, expected) => {
    expect(errorsOf({ republish: { source, destination, headersOnly: true } })).toEqual(expected);
  });

  it('everything to everything follows the transform only if it is for the sole subject', () => {
    const republish = { source: '', destination: '>', headersOnly: false };
    const subjectTransform = { source: 's.>', destination: 't.>' };
    expect(errorsOf({ republish, subjectTransform })).toEqual([]);
    expect(errorsOf({ republish, subjectTransform, subjects: ['s.>', 'x'] })).toEqual([cycle]);
    expect(errorsOf({ republish, subjectTransform: { ...subjectTransform, source: '>' } })).toEqual([cycle]);
    expect(errorsOf({ republish })).toEqual([cycle]);
  });
});

test.prop([fc.array(anyText, { minLength: 1, maxLength: 5 })])(
  'arbitrary subjects are validated, and each invalid one is reported at its index',
  (subjects) => {
    const found = errorsOf({ subjects, noAck: true });
    const invalid = subjects.flatMap((subject, index) =>
      isSubject(subject) ? [] : [`subjectInvalid subjects.${index}`],
    );
    expect(found.filter((one) => one.startsWith('subjectInvalid'))).toEqual(invalid);
  },
);
