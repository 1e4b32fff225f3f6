import { describe, expect, it } from 'vitest';
import { streamConfig } from '../../../wire/stream';
import { serverMs } from '../../base/time';
import type { StreamMessage } from './messages';
import { republicationOf } from './republish';

const config = (fields: object = {}) => streamConfig({ subjects: ['jobs.>'], num_replicas: 1, ...fields });
const body = new Uint8Array([0x1f, 0x8b, 0]);
const message = (
  fields: readonly (readonly [string, string])[] = [],
  rest: Partial<StreamMessage> = {},
): StreamMessage => ({
  ...{ seq: 7, subject: 'jobs.mail', time: serverMs(5), timeText: '', body, opened: null },
  headers: { kind: 'read', fields },
  ...rest,
});

describe('a message that is published again', () => {
  it('keeps its bytes and own headers, but none that the server acts on', () => {
    const orders = ['Nats-Msg-Id', 'Nats-Expected-Last-Sequence', 'Nats-Rollup', 'nats-batch-id'];
    const own = [['X-Trace', 'a'] as const, ['X-Trace', 'b'] as const];
    expect(republicationOf(message([...orders.map((name) => [name, '1'] as const), ...own]), config())).toMatchObject({
      value: {
        publication: { subject: 'jobs.mail', body, headers: own, id: 'again-7-5' },
        dropped: orders,
        warnings: [],
      },
    });
  });

  it('warns if it can displace a newer value or land on another subject', () => {
    const risky = config({ max_msgs_per_subject: 1, subject_transform: { dest: 'jobs.x.>' } });
    expect(republicationOf(message(), risky)).toMatchObject({ value: { warnings: ['displaces', 'transformed'] } });
  });

  it.each([
    ['subject', message(), config({ subjects: [], mirror: { name: 'JOBS' } })],
    ['sealed', message(), config({ sealed: true })],
    ['unknown', message(), null],
    ['headers', message([], { headers: { kind: 'unreadable', block: body } }), config()],
    ['headers', message([['a b', 'c']]), config()],
  ])('is refused for the reason %s', (error, stored, ofStream) => {
    expect(republicationOf(stored, ofStream)).toEqual({ ok: false, error });
  });
});
