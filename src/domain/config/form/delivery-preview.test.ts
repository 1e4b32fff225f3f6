import { describe, expect, it } from 'vitest';
import { consumerConfig, type ConsumerConfig } from '#domain/config/consumer/fields.ts';
import { minute, second } from '#domain/config/schema/duration.ts';
import { previewDeliveries, redeliverySchedule } from './delivery-preview.ts';

/** Sequences in delivery order. */
function delivered(config: Partial<ConsumerConfig>): readonly number[] {
  return previewDeliveries(consumerConfig(config))
    .filter(({ order }) => order !== null)
    .sort((a, b) => (a.order ?? 0) - (b.order ?? 0))
    .map(({ example }) => example.sequence);
}

describe('consumer delivery of eight stored and two later messages', () => {
  it.each([
    ['all', {}, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]],
    ['new', {}, [9, 10]],
    ['last', {}, [8, 9, 10]],
    ['by_start_sequence', {}, [5, 6, 7, 8, 9, 10]],
    ['by_start_time', {}, [5, 6, 7, 8, 9, 10]],
    ['last_per_subject', { filterSubject: '>' }, [7, 8, 9, 10]],
    ['all', { filterSubject: 'a' }, [1, 3, 4, 6, 8, 10]],
    ['last', { filterSubjects: ['a'] }, [8, 10]],
    ['last_per_subject', { filterSubject: 'a' }, [8, 10]],
    ['new', { filterSubject: 'a' }, [10]],
  ] as const)('%s with %j', (deliverPolicy, filters, sequences) => {
    expect(delivered({ deliverPolicy, ...filters })).toEqual(sequences);
  });

  it('gives the reason for each skipped message', () => {
    const why = (config: Partial<ConsumerConfig>) => previewDeliveries(consumerConfig(config)).map((fate) => fate.why);
    expect(why({ deliverPolicy: 'last', filterSubject: 'a' }).slice(5, 8)).toEqual(['before', 'filtered', 'delivered']);
    expect(why({ deliverPolicy: 'last_per_subject', filterSubject: '>' })[0]).toBe('notLast');
  });
});

describe('redeliveries of an unacknowledged message', () => {
  const again = (config: Partial<ConsumerConfig>) => redeliverySchedule(consumerConfig(config));

  it('repeat after each ack wait', () => {
    expect(again({ ackWait: 30 * second })).toEqual({
      again: [30 * second, 60 * second],
      ends: false,
      every: 30 * second,
    });
  });

  it('stop at the delivery limit', () => {
    expect(again({ ackWait: second, maxDeliver: 3 })).toMatchObject({ again: [second, 2 * second], ends: true });
    expect(again({ ackWait: second, maxDeliver: 1 })).toMatchObject({ again: [], ends: true });
    expect(again({ ackWait: second, maxDeliver: 100 })).toMatchObject({ ends: false });
  });

  it('follow the backoff and repeat its last interval', () => {
    expect(again({ ackWait: 5, backoff: [second, minute], maxDeliver: 4 })).toEqual({
      again: [second, 61 * second, 121 * second],
      ends: true,
      every: minute,
    });
  });
});
