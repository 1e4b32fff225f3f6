import { describe, expect, it } from 'vitest';
import { source } from '#testing/asset-config/sources.ts';
import { serverMs } from '#domain/base/time.ts';
import { parseVersion } from '#domain/base/version.ts';
import { consumerConfig, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { hour, minute, second } from '#domain/config/schema/duration.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';

import { removalOf, removingFields, type ContentChange } from './removal.ts';
import type { ConsumerInterest, StoredMessages } from './stored-messages.ts';

const stored: StoredMessages = {
  ...{ messages: 100, bytes: 5000, firstSeq: 1, lastSeq: 100, subjectCount: 4, consumerCount: 1 },
  ...{ firstTime: serverMs(0), lastTime: serverMs(500_000), at: serverMs(600_000) },
};
const empty = { messages: 0, bytes: 0, firstSeq: 101, subjectCount: 0, firstTime: null, lastTime: null };

type Known = Partial<StoredMessages>;
type Expected = readonly [atLeast: number, atMost: number] | null;

function boundsOf(change: ContentChange, known: Known) {
  const removal = removalOf(change, { ...stored, ...known });
  return removal === undefined ? null : [removal.atLeast, removal.atMost];
}

/** An unfiltered consumer that has acknowledged everything up to `floor`. */
function consumer(name: string, floor: number, config: Partial<ConsumerConfig> = {}, facts = {}): ConsumerInterest {
  const at = { consumerSeq: floor, streamSeq: floor };
  return {
    config: consumerConfig({ durableName: name, ackPolicy: 'explicit', ...config }),
    facts: { delivered: at, ackFloor: at, ackPending: 0, pending: 100 - floor, redelivered: 0, ...facts },
  };
}
const listed = (...consumers: ConsumerInterest[]): Known => ({ consumers, consumerCount: consumers.length });

it('a lower max_bytes removes about as many messages as its excess holds at their average size', () => {
  const edit = { before: streamConfig({}), after: streamConfig({ maxBytes: 22_200 }), versions: [] };
  const removal = removalOf(
    { kind: 'streamUpdate', ...edit },
    {
      ...stored,
      messages: 600,
      bytes: 60_000,
    },
  );
  expect(removal).toEqual({ atLeast: 1, atMost: 600, likely: 378 });
});

describe('an edit of a stream', () => {
  const edit = (after: Partial<StreamConfig>, before: Partial<StreamConfig> = {}, version = '2.15.3') =>
    ({
      kind: 'streamUpdate',
      before: streamConfig(before),
      after: streamConfig({ ...before, ...after }),
      versions: [parseVersion(version)],
    }) as const;
  const sequenceAt = new Map([
    [300_000, 41],
    [315_000, 44],
  ]);
  const bySubject = new Map(Object.entries({ a: 70, b: 20, c: 9, d: 1 }));

  it.each<[string, Partial<StreamConfig>, Known, Expected]>([
    ['max_msgs', { maxMsgs: 30 }, {}, [70, 70]],
    ['max_msgs that all fit in', { maxMsgs: 100 }, {}, null],
    ['max_bytes', { maxBytes: 4830 }, {}, [1, 10]],
    ['max_bytes that all fit in', { maxBytes: 5000 }, {}, null],
    ['a limit per subject, by the totals', { maxMsgsPerSubject: 10 }, {}, [60, 87]],
    ['a limit per subject, by the subjects', { maxMsgsPerSubject: 10 }, { bySubject }, [70, 70]],
    ['max_age above every age', { maxAge: 615 * second }, {}, null],
    ['max_age that the oldest is about to reach', { maxAge: 605 * second }, {}, [0, 100]],
    ['max_age below every age', { maxAge: 99 * second }, {}, [100, 100]],
    ['max_age in between', { maxAge: 300 * second }, { sequenceAt }, [40, 43]],
    ['max_age past gaps', { maxAge: 300 * second }, { sequenceAt, lastSeq: 102, gaps: [5, 90] }, [39, 42]],
    ['max_age without the time of the report', { maxAge: 900 * second }, { at: null }, [0, 100]],
    ['max_age where messages can live forever', { maxAge: second, allowMsgTtl: true }, {}, [0, 100]],
    ['two limits that both take the oldest', { maxMsgs: 30, maxBytes: 4830 }, {}, [70, 70]],
    ['two limits that take different ones', { maxMsgs: 90, maxMsgsPerSubject: 10 }, { bySubject }, [70, 80]],
    ['Interest', { retention: 'interest' }, listed(consumer('A', 30), consumer('B', 60)), [30, 30]],
    ['Interest with nothing acknowledged', { retention: 'interest' }, listed(consumer('A', 0)), null],
    ['Interest with consumers that were not read', { retention: 'interest' }, {}, [0, 100]],
    ['anything on an empty stream', { retention: 'interest', maxMsgs: 1, maxBytes: 1, maxAge: 1 }, empty, null],
  ])('%s', (_, after, known, expected) => {
    expect(boundsOf(edit(after), known)).toEqual(expected);
  });

  it('knows that a stream which discards new messages keeps an excess until it discards old ones', () => {
    expect(boundsOf(edit({ maxMsgs: 30 }, { discard: 'new' }), {})).toBeNull();
    expect(boundsOf(edit({ maxMsgs: 30 }, { discard: 'new' }, '2.10.27'), {})).toEqual([0, 70]);
    expect(boundsOf(edit({ discard: 'old' }, { discard: 'new', maxMsgs: 30 }), {})).toEqual([70, 70]);
  });

  it('does not rely on older servers to apply a first limit per subject at once', () => {
    expect(boundsOf(edit({ maxMsgsPerSubject: 10 }, {}, '2.11.17'), { bySubject })).toEqual([0, 70]);
  });

  it('expects messages with a TTL only in a stream that copies others', () => {
    expect(boundsOf(edit({ allowMsgTtl: true }), {})).toBeNull();
    expect(boundsOf(edit({ allowMsgTtl: true }, { mirror: source({ name: 'M' }) }), {})).toEqual([0, 100]);
  });

  it('does not take a stream that was not read for an empty one', () => {
    expect(removalOf(edit({ maxMsgs: 30 }), null)).toEqual({ atLeast: 0, atMost: null });
    expect(removalOf(edit({ description: 'new' }), null)).toBeUndefined();
  });

  it('names only the settings that remove something', () => {
    expect(removingFields(edit({ maxMsgs: 30, maxBytes: 9000, description: 'new' }), stored)).toEqual(['maxMsgs']);
  });
});

describe('a limit', () => {
  const removes = (before: Partial<StreamConfig>, after: Partial<StreamConfig>) =>
    removingFields({ before: streamConfig(before), after: streamConfig(after), versions: [null] }, null).length > 0;

  it.each(['maxMsgs', 'maxBytes', 'maxMsgsPerSubject'] as const)(
    'can remove messages when tightened, but not when relaxed: %s',
    (field) => {
      expect(removes({ [field]: 10 }, { [field]: 9 })).toBe(true);
      expect(removes({ [field]: 9 }, { [field]: 10 })).toBe(false);
      expect(removes({}, { [field]: 2n ** 63n - 1n })).toBe(true);
      expect(removes({ [field]: 2n ** 60n }, { [field]: 2 ** 53 - 1 })).toBe(true);
      expect(removes({ [field]: 5 }, {})).toBe(false);
      // Servers treat a negative limit as unlimited.
      expect(removes({ [field]: 5 }, { [field]: -7 })).toBe(false);
      expect(removes({ [field]: -7 }, { [field]: 5 })).toBe(true);
    },
  );

  it('on age is unlimited at zero', () => {
    expect(removes({ maxAge: 0 }, { maxAge: hour })).toBe(true);
    expect(removes({ maxAge: hour }, { maxAge: minute })).toBe(true);
    expect(removes({ maxAge: minute }, { maxAge: hour })).toBe(false);
    expect(removes({ maxAge: minute }, { maxAge: 0 })).toBe(false);
  });

  it('on incoming data deletes nothing already stored', () => {
    expect(removes({}, { maxMsgSize: 1, maxConsumers: 1, duplicateWindow: minute })).toBe(false);
  });
});

describe('a change to a consumer', () => {
  const own = consumer('A', 0);
  const deletion = (one: ConsumerInterest | null, retention: string | null = 'interest') =>
    ({ kind: 'consumerDelete', retention, consumer: one }) as const;
  const reset = (to: number, one = own, retention = 'interest') =>
    ({ kind: 'consumerReset', retention, consumer: one, to }) as const;
  const update = (after: Partial<ConsumerConfig>, one = own, retention = 'interest') =>
    ({ kind: 'consumerUpdate', retention, consumer: one, after: { ...one.config, ...after } }) as const;
  const creation = (config: Partial<ConsumerConfig>) =>
    ({ kind: 'consumerCreate', retention: 'interest', config: consumer('N', 0, config).config }) as const;
  const sourcing = (retention: string, version = '2.14.10') =>
    ({ kind: 'sourcing', retention, source: source({ name: 'S' }), versions: [parseVersion(version)] }) as const;
  const onSubject = (subject: string, pending: number) => consumer(subject, 0, { filterSubject: subject }, { pending });
  const apart = [onSubject('a', 20), onSubject('b', 30), onSubject('c', 50)] as const;
  const bySubject = new Map(Object.entries({ a: 20, b: 30, c: 50 }));
  const exhausted = consumer('A', 10, { maxDeliver: 1 });
  const withExhausted = { messages: 92, firstSeq: 3, gaps: [4, 5, 6, 8, 9, 10] };
  const outstanding = consumer('A', 0, {}, { ackPending: 5, redelivered: 2, pending: 95 });
  const ahead = consumer('A', 40, { filterSubject: 'a' });

  it.each<[string, ContentChange, Known, Expected]>([
    ['deleting the last one', deletion(own), {}, [100, 100]],
    ['deleting the slowest', deletion(own), listed(own, consumer('B', 40)), [40, 40]],
    ['deleting one that is ahead', deletion(consumer('B', 40)), listed(own, consumer('B', 40)), null],
    ['deleting one with its own subject', deletion(apart[0]), listed(...apart), [20, 20]],
    ['deleting one beside others that were not read', deletion(own), { consumerCount: 3 }, [0, 100]],
    ['deleting one that does not respond', deletion(null), { consumerCount: 3 }, [0, 100]],
    ['deleting one of a work queue', deletion(own, 'workqueue'), {}, null],
    ['deleting one under an unknown retention', deletion(own, null), {}, [100, 100]],
    ['a reset forward', reset(30), {}, [29, 29]],
    ['a reset forward beside a slower one', reset(30), listed(own, consumer('B', 0)), null],
    ['a reset forward in a work queue', reset(30, own, 'workqueue'), {}, [0, 29]],
    ['a reset forward under Limits', reset(30, own, 'limits'), {}, null],
    ['a reset backward', reset(20, consumer('A', 40)), { consumerCount: 2 }, null],
    ['a reset past a message that reached max_deliver', reset(7, exhausted), withExhausted, [0, 1]],
    ['a reset to the ack floor past two of them', reset(11, exhausted), withExhausted, [0, 2]],
    ['a reset back to the first of them', reset(3, exhausted), withExhausted, null],
    ['a narrower filter', update({ filterSubjects: ['a', 'b'] }), { bySubject }, [0, 50]],
    ['a narrower filter in a work queue', update({ filterSubject: 'a' }, own, 'workqueue'), {}, null],
    ['a wider filter', update({ filterSubject: '' }, ahead), {}, null],
    ['a wider filter in a work queue', update({ filterSubject: '' }, ahead, 'workqueue'), {}, [0, 40]],
    ['an inactive threshold', update({ inactiveThreshold: second }), {}, [0, 100]],
    ['one attempt', update({ maxDeliver: 1 }, outstanding), {}, [0, 5]],
    ['two attempts', update({ maxDeliver: 2 }, outstanding), {}, [0, 2]],
    ['a first consumer that skips what is stored', creation({ deliverPolicy: 'new' }), listed(), [0, 100]],
    ['a first consumer that expires', creation({ inactiveThreshold: second }), listed(), [0, 100]],
    ['a first consumer of everything', creation({}), listed(), null],
    ['a mirror of a work queue', sourcing('workqueue'), {}, [0, 100]],
    ['a mirror of an interest stream with consumers', sourcing('interest'), {}, null],
    ['the same on 2.12', sourcing('interest', '2.12.15'), {}, [0, 100]],
    ['a retention that the stream itself reports', deletion(own, null), { retention: 'limits' }, null],
    ['a further consumer', creation({ deliverPolicy: 'new' }), {}, null],
  ])('%s', (_, change, known, expected) => {
    expect(boundsOf(change, known)).toEqual(expected);
  });
});
