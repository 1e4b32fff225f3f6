import { describe, expect, it } from 'vitest';
import { consumerConfig } from '#domain/config/consumer/fields.ts';
import type { ConsumerInterest } from '#domain/config/removal/stored-messages.ts';
import { streamConfig, type StreamConfig } from '#domain/config/stream/fields.ts';
import { additionOf, canDisplace, roomFor, type StreamFill } from './room.ts';

const times = { firstTime: null, lastTime: null, at: null };
const stored = { messages: 100, bytes: 10_000, firstSeq: 1, lastSeq: 100, subjectCount: 4, ...times };

function consumer(floor: number, facts = {}, filterSubjects: string[] = []): ConsumerInterest {
  const at = { consumerSeq: floor, streamSeq: floor };
  return {
    config: consumerConfig({ durableName: 'C', filterSubjects }),
    facts: { delivered: at, ackFloor: at, ackPending: 0, pending: 100 - floor, redelivered: 0, ...facts },
  };
}

/** Of 500 messages that take 100 bytes each in the store. */
function room(config: Partial<StreamConfig>, consumers: ConsumerInterest[], more: Partial<StreamFill> = {}) {
  const fill = { config: streamConfig(config), stored: { ...stored, consumerCount: consumers.length }, consumers };
  return roomFor(
    { ...fill, ...more },
    Array.from({ length: 500 }, () => ({ subject: 'a', bytes: 65 })),
  );
}

describe('the room in a stream', () => {
  const unacknowledged = { delivered: { consumerSeq: 100, streamSeq: 100 }, ackPending: 90, pending: 0 };

  it.each<[string, Partial<StreamConfig>, ConsumerInterest[], number]>([
    ['without limits', {}, [consumer(0)], 500],
    ['without consumers', { maxMsgs: 100 }, [], 500],
    ['below max_msgs', { maxMsgs: 120 }, [consumer(0)], 20],
    ['up to the slowest consumer', { maxMsgs: 100 }, [consumer(60), consumer(10)], 10],
    ['up to an outstanding ack', { maxMsgs: 100 }, [consumer(10, unacknowledged)], 10],
    ['up to the first of the new messages', { maxMsgs: 100 }, [consumer(100)], 100],
    ['if the consumer reads other subjects and is done', { maxMsgs: 100 }, [consumer(3, { pending: 0 }, ['b'])], 500],
    ['if the consumer reads other subjects and is behind', { maxMsgs: 100 }, [consumer(3, {}, ['b'])], 3],
    ['in a work queue without consumers', { maxMsgs: 105, retention: 'workqueue' }, [], 5],
    ['in an interest stream', { maxMsgs: 100, retention: 'interest' }, [consumer(50)], 0],
    ['if the server refuses what is too much', { maxMsgs: 100, maxBytes: 1, discard: 'new' }, [consumer(0)], 500],
    ['below max_bytes', { maxBytes: 10_250 }, [consumer(0)], 2],
    ['at max_bytes, where acknowledged messages may be tiny', { maxBytes: 10_000 }, [consumer(50)], 8],
    ['at max_bytes, with all acknowledged', { maxBytes: 10_000 }, [consumer(100)], 100],
    ['where the latest message wins', { maxMsgsPerSubject: 1 }, [consumer(0)], 500],
    ['in a work queue with one message a subject', { maxMsgsPerSubject: 1, retention: 'workqueue' }, [], 0],
    ['per subject', { maxMsgsPerSubject: 5, discard: 'new' }, [consumer(98)], 3],
    ['per subject, for other readers', { maxMsgsPerSubject: 5 }, [consumer(0, {}, ['b'])], 500],
    [
      'per subject, if refused',
      { maxMsgsPerSubject: 5, discard: 'new', discardNewPerSubject: true },
      [consumer(0)],
      500,
    ],
  ])('%s', (_, config, consumers, expected) => {
    expect(room(config, consumers)).toBe(expected);
  });

  it('takes a consumer that was not read to need everything', () => {
    expect(room({ maxMsgs: 100 }, [], { stored: { ...stored, consumerCount: 1 } })).toBe(0);
  });

  it.each([
    [0, null, 5],
    [5, 50, 1],
    [5, 51, 0],
  ])('counts the %i messages of a subject from sequence %s', (messages, firstSeq, expected) => {
    const subjects = new Map([['a', { messages, firstSeq }]]);
    expect(room({ maxMsgsPerSubject: 5 }, [consumer(50)], { subjects })).toBe(expected);
  });

  it('knows which streams never displace', () => {
    expect(canDisplace(streamConfig({ maxMsgs: 1, discard: 'new' }))).toBe(false);
    expect(canDisplace(streamConfig({ maxMsgs: 1 }))).toBe(true);
  });

  it('counts headers as they are sent', () => {
    expect(additionOf({ subject: 'a', headers: [['A', 'é']], body: new Uint8Array(3) }).bytes).toBe(22);
  });
});
