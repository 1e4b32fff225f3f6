import { describe, expect, it } from 'vitest';
import { consumerDetail } from './consumer.ts';
import { Mismatch } from './decode.ts';
import { streamConfig, streamDetail, streamState } from './stream.ts';

const state = {
  messages: 7,
  bytes: 700,
  first_seq: 3,
  last_seq: 9,
  consumer_count: 2,
  num_subjects: 4,
  num_deleted: 1,
};
const position = { consumer_seq: 5, stream_seq: 6 };

describe("a stream's state", () => {
  it('maps every number to the right field', () => {
    const times = { first_ts: '2026-08-21T10:00:00Z', last_ts: '2026-08-21T10:00:01Z' };
    expect(streamState({ ...state, ...times })).toEqual({
      messages: 7,
      bytes: 700,
      firstSeq: 3,
      firstTime: Date.UTC(2026, 7, 21, 10),
      lastSeq: 9,
      lastTime: Date.UTC(2026, 7, 21, 10, 0, 1),
      subjects: 4,
      deleted: 1,
      lost: 0,
      consumers: 2,
    });
  });

  it('defaults the omitted fields of an empty stream and treats the year 1 as never', () => {
    const empty = { messages: 0, bytes: 0, first_seq: 0, last_seq: 0, first_ts: '0001-01-01T00:00:00Z' };
    expect(streamState(empty)).toMatchObject({
      firstTime: null,
      lastTime: null,
      subjects: 0,
      deleted: 0,
      consumers: 0,
    });
  });

  it('counts messages lost from storage', () => {
    expect(streamState({ ...state, lost: { msgs: [4, 5], bytes: 200 } })).toMatchObject({ lost: 2 });
    expect(streamState({ ...state, lost: { msgs: null, bytes: 0 } })).toMatchObject({ lost: 0 });
    const numerous = Array.from({ length: 200_000 }, (_, seq) => seq);
    expect(streamState({ ...state, lost: { msgs: numerous, bytes: 0 } })).toMatchObject({ lost: 200_000 });
    expect(() => streamState({ ...state, lost: { msgs: 'many' } })).toThrow(Mismatch);
  });

  it.each(['messages', 'bytes', 'first_seq', 'last_seq'])('is invalid without %s', (field) => {
    expect(() => streamState({ ...state, [field]: undefined })).toThrow(Mismatch);
    expect(() => streamState({ ...state, [field]: -1 })).toThrow(Mismatch);
    expect(() => streamState({ ...state, [field]: '7' })).toThrow(Mismatch);
  });
});

describe('a stream as reported by a server', () => {
  it('has no group without clustering, and no configuration or consumers unless requested', () => {
    expect(streamDetail({ name: 'S', state })).toMatchObject({
      name: 'S',
      created: null,
      group: null,
      config: null,
      consumers: null,
      mirror: null,
      sources: [],
    });
  });

  it('distinguishes an empty consumer list from one that was not requested', () => {
    expect(streamDetail({ name: 'S', state, consumer_detail: [] }).consumers).toEqual([]);
    expect(streamDetail({ name: 'S', state, consumer_detail: null }).consumers).toBeNull();
  });

  it('reports mirror and source lag, and never mistakes the time since 1970 for a duration', () => {
    const sources = [
      { name: 'A', lag: 5, active: 2_000_000_000 },
      { name: 'B', active: -1, error: { code: 404, description: 'stream not found' } },
    ];
    expect(streamDetail({ name: 'S', state, mirror: { name: 'M', active: 0 }, sources })).toMatchObject({
      mirror: { name: 'M', lag: 0, active: null, error: null },
      sources: [
        { name: 'A', lag: 5, active: 2_000, error: null },
        { name: 'B', lag: 0, active: null, error: 'stream not found' },
      ],
    });
  });

  it('marks an upstream in another account or domain as external', () => {
    const external = { api: '$JS.hub.API', deliver: '' };
    expect(streamDetail({ name: 'S', state, mirror: { name: 'M', external } }).mirror?.external).toBe('$JS.hub.API');
    expect(streamDetail({ name: 'S', state, mirror: { name: 'M' } }).mirror).not.toHaveProperty('external');
  });

  it('is invalid without a name or a state', () => {
    expect(() => streamDetail({ state })).toThrow(Mismatch);
    expect(() => streamDetail({ name: '', state })).toThrow(Mismatch);
    expect(() => streamDetail({ name: 'S' })).toThrow(Mismatch);
  });
});

describe("a stream's configuration", () => {
  const least = { name: 'S', num_replicas: 3 };

  it('uses defaults for omitted fields', () => {
    expect(streamConfig(least)).toEqual({
      subjects: [],
      description: '',
      retention: null,
      storage: null,
      replicas: 3,
      maxMessages: 'unlimited',
      maxBytes: 'unlimited',
      maxAge: 'unlimited',
      maxMessagesPerSubject: 'unlimited',
      maxMessageSize: 'unlimited',
      maxConsumers: 'unlimited',
      consumerMaxAckPending: 'unlimited',
      consumerMaxIdle: 'unlimited',
      discard: null,
      placementCluster: null,
      placementTags: [],
      mirrorOf: null,
      sourcesOf: [],
      sealed: false,
      other: {},
    });
  });

  it('decodes limits as servers encode them: -1, or an age of 0, means unlimited', () => {
    expect(streamConfig({ ...least, max_msgs: -1, max_bytes: -1, max_age: 0 })).toMatchObject({
      maxMessages: 'unlimited',
      maxBytes: 'unlimited',
      maxAge: 'unlimited',
    });
    expect(streamConfig({ ...least, max_msgs: 10, max_bytes: 2n ** 60n, max_age: 3_600_000_000_000 })).toMatchObject({
      maxMessages: 10,
      maxBytes: 2n ** 60n,
      maxAge: 3_600_000,
    });
    const none = { max_msgs_per_subject: -1, max_msg_size: -1, max_consumers: -1, consumer_limits: {} };
    expect({ ...streamConfig({ ...least, ...none }), other: {} }).toEqual(streamConfig(least));
    const ofEach = { inactive_threshold: 60_000_000_000, max_ack_pending: 50 };
    const all = { max_msgs_per_subject: 1, max_msg_size: 1024, max_consumers: 5, consumer_limits: ofEach };
    expect(streamConfig({ ...least, ...all })).toMatchObject({
      maxMessagesPerSubject: 1,
      maxMessageSize: 1024,
      maxConsumers: 5,
      consumerMaxAckPending: 50,
      consumerMaxIdle: 60_000,
    });
  });

  it('has the placement and the names of the mirror and sources', () => {
    const config = {
      ...least,
      placement: { cluster: 'C2', tags: ['ssd', 'az:a'] },
      mirror: { name: 'ORIGIN' },
      sources: [{ name: 'A' }, { name: 'B', filter_subject: 'b.>' }],
    };
    expect(streamConfig(config)).toMatchObject({
      placementCluster: 'C2',
      placementTags: ['ssd', 'az:a'],
      mirrorOf: 'ORIGIN',
      sourcesOf: ['A', 'B'],
      other: { sources: config.sources },
    });
  });

  it('keeps other fields verbatim, without duplicating decoded ones', () => {
    const config = { ...least, retention: 'limits', allow_direct: true, metadata: { team: 'x' }, republish: null };
    expect(streamConfig(config)).toMatchObject({
      retention: 'limits',
      other: { allow_direct: true, metadata: { team: 'x' } },
    });
    expect(Object.keys(streamConfig(config).other)).not.toContain('retention');
  });

  it('from a newer server may contain unknown enum values', () => {
    expect(streamConfig({ ...least, retention: 'forever', storage: 'tape', discard: 'random' })).toMatchObject({
      retention: null,
      storage: null,
      discard: null,
      other: { retention: 'forever', storage: 'tape', discard: 'random' },
    });
  });

  it('is invalid without a replica count', () => {
    expect(() => streamConfig({ name: 'S' })).toThrow(Mismatch);
  });
});

describe('a consumer', () => {
  const least = { name: 'C', delivered: position, ack_floor: { consumer_seq: 3, stream_seq: 4 } };

  it('maps every number to the right field', () => {
    const numbers = { num_ack_pending: 1, num_redelivered: 2, num_waiting: 3, num_pending: 4 };
    expect(consumerDetail({ ...least, ...numbers, push_bound: true, paused: true })).toMatchObject({
      name: 'C',
      delivered: { consumerSeq: 5, streamSeq: 6, lastActive: null },
      ackFloor: { consumerSeq: 3, streamSeq: 4 },
      ackPending: 1,
      redelivered: 2,
      waiting: 3,
      pending: 4,
      pushBound: true,
      paused: true,
    });
  });

  it('uses defaults for omitted fields', () => {
    expect(consumerDetail(least)).toMatchObject({
      created: null,
      group: null,
      config: null,
      ackPending: 0,
      redelivered: 0,
      waiting: 0,
      pending: 0,
      pushBound: false,
      paused: false,
    });
  });

  it('is invalid without its positions', () => {
    expect(() => consumerDetail({ name: 'C', delivered: position })).toThrow(Mismatch);
    expect(() => consumerDetail({ name: 'C', ack_floor: position })).toThrow(Mismatch);
  });

  const config = (own: object) => consumerDetail({ ...least, config: own }).config;

  it('is durable only if it has a durable name', () => {
    expect(config({ durable_name: 'C' })).toMatchObject({ durable: true });
    expect(config({ name: 'C' })).toMatchObject({ durable: false });
    expect(config({ durable_name: '' })).toMatchObject({ durable: false });
  });

  it('merges the single filter from before 2.10 and the later multiple filters into one field', () => {
    expect(config({ filter_subject: 'a.>' })?.filterSubjects).toEqual(['a.>']);
    expect(config({ filter_subjects: ['a', 'b'] })?.filterSubjects).toEqual(['a', 'b']);
    expect(config({})?.filterSubjects).toEqual([]);
  });

  it("inherits its stream's replica count if none is set", () => {
    expect(config({})?.replicas).toBe(0);
    expect(config({ num_replicas: 1 })?.replicas).toBe(1);
  });

  it('decodes limits and durations as servers encode them', () => {
    expect(config({ max_ack_pending: -1, max_deliver: -1, ack_wait: 30_000_000_000 })).toMatchObject({
      maxAckPending: 'unlimited',
      maxDeliver: 'unlimited',
      ackWait: 30_000,
    });
    expect(config({ max_ack_pending: 1000, max_deliver: 5 })).toMatchObject({
      maxAckPending: 1000,
      maxDeliver: 5,
      ackWait: null,
    });
  });
});
