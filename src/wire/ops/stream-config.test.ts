import { describe, expect, it } from 'vitest';
import { bytes } from '#wire/fixtures/fixtures.ts';
import { streamConfigReply } from './stream-config.ts';

const read = (text: string) => streamConfigReply.read(bytes(text));

describe('a stream configuration that is read to be sent back', () => {
  it('preserves unknown fields and exact integers, in a canonical order', () => {
    const text = '{"config":{"name":"S","num_replicas":3,"max_bytes":9223372036854775807,"new":{"b":[1,null,"x"]}}}';
    const rest = '{"max_bytes":9223372036854775807,"name":"S","new":{"b":[1,null,"x"]}}';
    expect(read(text)).toEqual({ ok: true, value: { kind: 'streamConfig', replicas: 3, rest } });
  });

  it('omits only the metadata that servers maintain themselves', () => {
    const text = (metadata: string) => `{"config":{"name":"S","num_replicas":1,"metadata":${metadata}}}`;
    expect(read(text('{"_nats.level":"1","_nats.ver":"2.15.1"}'))).toMatchObject({ value: { rest: '{"name":"S"}' } });
    expect(read(text('{"_nats.ver":"2.15.1","_nats.mine":"a"}'))).toMatchObject({
      value: { rest: '{"metadata":{"_nats.mine":"a"},"name":"S"}' },
    });
  });

  it('is not decoded from an error response or an invalid reply', () => {
    expect(read('{"error":{"code":404,"err_code":10059,"description":"stream not found"}}')).toMatchObject({
      error: { kind: 'refused' },
    });
    for (const text of ['{}', '[]', '{"config":{"name":"S"}}', '{"config":{"num_replicas":"3"}}', 'no JSON'])
      expect(read(text)).toMatchObject({ ok: false, error: { kind: 'undecodable' } });
  });
});
