import { describe, expect, it } from 'vitest';
import { bytes } from '#wire/fixtures/fixtures.ts';
import { deletedDetailsReply, storeSubjectsReply, streamFactsReply, subjectsReply } from './stream-content.ts';

const info = (state: object, config: object = {}, more: object = {}) =>
  bytes(
    JSON.stringify({
      type: 'io.nats.jetstream.api.v1.stream_info_response',
      config: { name: 'ORDERS', ...config },
      state: { messages: 3, bytes: 120, first_seq: 2, first_ts: '2026-11-21T15:00:00Z', last_seq: 6, ...state },
      ...more,
    }),
  );

describe('STREAM.INFO for browsing a stream', () => {
  it('reports the range, deleted and lost messages, and the allowed operations', () => {
    const lost = { msgs: [4, 5], bytes: 20 };
    const reply = streamFactsReply.read(info({ num_deleted: 2, lost }, { allow_direct: true, deny_delete: true }));
    expect(reply).toMatchObject({
      value: { firstSeq: 2, lastSeq: 6, messages: 3, deleted: 2, lost: 2, allowDirect: true, denyDelete: true },
    });
  });

  it('uses defaults for the fields that 2.9 omits', () => {
    expect(streamFactsReply.read(info({}))).toMatchObject({
      value: { deleted: 0, lost: 0, allowDirect: false, sealed: false, mirrorOf: null },
    });
    expect(streamFactsReply.read(info({}, { mirror: { name: 'ORIGIN' } }))).toMatchObject({
      value: { mirrorOf: 'ORIGIN' },
    });
  });

  it('lists deleted sequences', () => {
    expect(deletedDetailsReply.read(info({ deleted: [3, 5] }))).toMatchObject({ value: { deleted: [3, 5] } });
    expect(deletedDetailsReply.read(info({}))).toMatchObject({ value: { deleted: [] } });
    for (const deleted of [{}, ['3'], [-1], [1.5]])
      expect(deletedDetailsReply.read(info({ deleted }))).toMatchObject({ ok: false });
  });

  it('counts lost messages', () => {
    const lost = { msgs: [18, 19, 20], bytes: 411 };
    expect(deletedDetailsReply.read(info({ lost }))).toMatchObject({ value: { lost: 3 } });
  });

  it('counts subjects, whatever their names', () => {
    const subjects = JSON.parse('{"a.b":2,"__proto__":1}') as object;
    expect(subjectsReply.read(info({ subjects }, {}, { total: 2, offset: 0, limit: 100000 }))).toMatchObject({
      value: {
        total: 2,
        subjects: [
          ['a.b', 2],
          ['__proto__', 1],
        ],
      },
    });
    expect(subjectsReply.read(info({}))).toMatchObject({ value: { total: 0, subjects: [] } });
    expect(subjectsReply.read(info({ subjects: { a: 'x' } }))).toMatchObject({ ok: false });
  });

  it('detects an object store that is filled from another stream', () => {
    const created = '2026-11-21T15:00:00Z';
    const isCopy = (config: object) => {
      const reply = storeSubjectsReply.read(info({ subjects: { a: 1 } }, config, { created }));
      expect(reply).toMatchObject({ value: { created: Date.parse(created), subjects: [['a', 1]] } });
      return reply.ok && reply.value.hasUpstream;
    };
    expect([{}, { sources: null }, { sources: [] }].map(isCopy)).toEqual([false, false, false]);
    expect([{ mirror: { name: 'A' } }, { sources: [{ name: 'A' }] }].map(isCopy)).toEqual([true, true]);
  });
});
