import { describe, expect, it } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import { ok } from '#lib/result.ts';
import { decodeEvent } from './decode-event.ts';

function read(prefix: string, type: string, fields: object) {
  const json = { type: `io.nats.jetstream.advisory.v1.${type}`, id: 'x', ...fields };
  const payload = new TextEncoder().encode(JSON.stringify(json));
  return decodeEvent(`${prefix}$JS.EVENT.ADVISORY.STREAM.UPDATED.S`, payload, localMs(5));
}

describe('an imported advisory', () => {
  it.each([undefined, 'OTHER'])('belongs to the account that it was imported from, if it names %s', (account) => {
    const change = { account, stream: 'S', action: 'modify' };
    expect(read('APP.', 'stream_action', change)).toMatchObject({ value: [{ advisory: { account: 'APP' } }] });
    expect(read('', 'stream_action', change)).toMatchObject({ value: [{ advisory: { account: account ?? null } }] });
  });

  it('counts only if it is about a stream or a consumer', () => {
    expect(read('APP.', 'server_removed', { server: 'n1' })).toEqual(ok([]));
    expect(read('', 'server_removed', { server: 'n1' })).toMatchObject({ value: [{ advisory: { server: 'n1' } }] });
  });

  it('is not held against the servers if it cannot be read', () => {
    expect(read('APP.', 'stream_action', {})).toEqual(ok([]));
    expect(read('', 'stream_action', {})).toMatchObject({ ok: false });
  });
});
