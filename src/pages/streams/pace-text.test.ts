import { describe, expect, it } from 'vitest';
import { serverMs } from '#domain/base/time.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { Drain } from '#domain/cluster/trends/consumer-row.ts';
import { aCluster, at } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { englishTranslator } from '#text/english.ts';
import { describePace } from './pace-text.ts';

const t = englishTranslator();
const model = new Replay().then(100, aCluster().withServers('n1').withStream('S', ['n1'], { config: true }).poll(0));
const built = [...model.streams.values()][0]!;
const minute = 60_000;

interface Scene {
  readonly drain?: Drain;
  /** Per second, over the last five minutes. */
  readonly growth?: number;
  readonly limits?: Partial<NonNullable<StreamModel['config']>>;
  /** The last sequence that was delivered. */
  readonly position?: number;
  readonly redelivered?: number;
}

/** The stream took in 30,000 messages of 100 bytes in the last 20 minutes. Its consumer delivers 5 a second, and has 6,000 left. */
function detailOf({ drain = { kind: 'growing' }, growth = 20, limits, position = 24_000, redelivered = 0 }: Scene) {
  const times = { firstTime: serverMs(at(0) - 20 * minute), lastTime: serverMs(at(0)) };
  const state = { ...built.state!, messages: 30_000, bytes: 3_000_000, lastSeq: 30_000, ...times };
  const unlimited = { maxMessages: 'unlimited', maxBytes: 'unlimited', maxAge: 'unlimited', discard: 'old' } as const;
  const values = Array.from({ length: 21 }, (_, point) => 6000 - growth * 15 * (20 - point));
  const lines = { unprocessed: { values, latest: 6000 }, rate: { values: values.map(() => 5), latest: 5 } };
  return describePace(t, {
    consumer: { pending: 6000, redelivered, delivered: { streamSeq: position, consumerSeq: 1, lastActive: null } },
    row: { drain, trend: { rate: 5, growth, spark: '' } },
    history: { lines, step: 15_000 },
    stream: { state, config: { ...built.config!, ...unlimited, ...limits }, asOf: at(0), clockShift: 0 },
  }).detail;
}

describe('a consumer that falls behind', () => {
  it('has both rates, and for how long that has lasted', () => {
    expect(detailOf({})).toBe(
      'Messages arrive at about 25 per second, and it delivers 5.0 per second. Its backlog has been growing for at least 5 min.',
    );
  });

  it.each<[string, Scene['limits']]>([
    ['max_msgs starts to remove unread messages in about 20 min', { maxMessages: 30_000 }],
    ['max_bytes starts to remove unread messages in about 45 min', { maxBytes: 6_000_000, maxMessages: 90_000 }],
    // The oldest unread message is 4 min old, and that age grows by 48 s a minute.
    ['max_age starts to remove unread messages in about 20 min', { maxAge: 20 * minute }],
  ])('is told that %s', (text, limits) => {
    expect(detailOf({ ...(limits && { limits }) })).toContain(text);
  });

  it('counts the messages outside its filter towards the limit', () => {
    expect(detailOf({ limits: { maxMessages: 30_000 }, position: 12_000 })).toContain('in about 3 min');
    expect(detailOf({ limits: { maxMessages: 30_000 }, position: 0 })).toContain('at any moment');
  });

  it('loses nothing to the size of a stream that refuses new messages instead', () => {
    expect(detailOf({ limits: { maxMessages: 30_000, discard: 'new' } })).not.toContain('remove');
  });

  it('has no rate of arrival while some deliveries are repeats', () => {
    expect(detailOf({ redelivered: 3 })).toMatch(/^It makes about 5.0 deliveries per second, including redeliveries/);
  });
});

it('says when a consumer will have caught up', () => {
  expect(detailOf({ drain: { kind: 'draining', in: 25 * minute }, growth: -4 })).toBe(
    'Messages arrive at about 1.0 per second, and it delivers 5.0 per second. At this pace, its backlog is gone in about 25 min.',
  );
});

it('warns a consumer that stands still only of the age limit', () => {
  const limits = { maxMessages: 30_000, maxAge: 20 * minute };
  expect(detailOf({ drain: { kind: 'idle' }, limits })).toContain(
    'max_age starts to remove unread messages in about 16 min',
  );
});
