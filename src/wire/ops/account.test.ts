import { describe, expect, it } from 'vitest';
import { bytes } from '#wire/fixtures/fixtures.ts';
import { accountLimitsReply, consumerListPage, streamListPage } from './account.ts';

describe("a page of an account's streams", () => {
  const read = (text: string) => streamListPage.read(bytes(text));

  it('contains each configuration, with exact integers beyond 2^53', () => {
    const config = '{"name":"S","subjects":["s.>"],"max_age":31536000000000001,"metadata":{"_nats.level":"0","a":"b"}}';
    expect(read(`{"total":3,"offset":1,"limit":256,"streams":[{"config":${config},"state":{}}]}`)).toMatchObject({
      ok: true,
      value: {
        total: 3,
        limit: 256,
        missing: 0,
        items: [{ name: 'S', config: { maxAge: 31_536_000_000_000_001n, metadata: { a: 'b' } } }],
      },
    });
  });

  it('counts a missing stream once, and not at all if it is also listed', () => {
    const reply =
      '{"total":4,"limit":256,"streams":[{"config":{"name":"A"}}],"missing":["A","B","C","D"],"offline":{"B":"level 4"}}';
    expect(read(reply)).toMatchObject({ ok: true, value: { items: [{ name: 'A' }], total: 4, missing: 3 } });
  });

  it('is distinguished from an error response and from an invalid reply', () => {
    expect(read('{"error":{"code":503,"err_code":10008,"description":"x"}}')).toMatchObject({
      error: { kind: 'refused' },
    });
    expect(read('{"streams":[{"config":{}}]}')).toMatchObject({ error: { kind: 'undecodable' } });
    expect(read('[]')).toMatchObject({ error: { kind: 'undecodable' } });
  });
});

describe("a page of a stream's consumers", () => {
  it('contains each configuration', () => {
    const reply = '{"total":1,"consumers":[{"name":"C","config":{"durable_name":"C","ack_policy":"explicit"}}]}';
    expect(consumerListPage.read(bytes(reply))).toMatchObject({
      ok: true,
      value: { items: [{ name: 'C', config: { durableName: 'C', ackPolicy: 'explicit' } }] },
    });
  });
});

describe('account limits', () => {
  const read = (text: string) => accountLimitsReply.read(bytes(text));

  it('are a single set, in which -1 means unlimited', () => {
    const limits = '{"max_memory":-1,"max_storage":1000,"max_streams":-1,"max_consumers":5,"max_bytes_required":true}';
    expect(read(`{"memory":0,"limits":${limits}}`)).toEqual({
      ok: true,
      value: {
        kind: 'flat',
        limits: {
          maxMemory: 'unlimited',
          maxStorage: 1000,
          maxStreams: 'unlimited',
          maxConsumers: 5,
          maxAckPending: 'unlimited',
          memoryMaxStreamBytes: 'unlimited',
          storageMaxStreamBytes: 'unlimited',
          maxBytesRequired: true,
        },
      },
    });
  });

  it('are one set per replica count if there are tiers', () => {
    const read3 = read('{"limits":{},"tiers":{"R1":{"limits":{"max_streams":1}},"R3":{"limits":{"max_streams":3}}}}');
    expect(read3).toMatchObject({ ok: true, value: { kind: 'tiered' } });
    const tiers = read3.ok && read3.value.kind === 'tiered' ? [...read3.value.tiers] : [];
    expect(tiers.map(([replicas, { maxStreams }]) => [replicas, maxStreams])).toEqual([
      [1, 1],
      [3, 3],
    ]);
  });
});
