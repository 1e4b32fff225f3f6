import { createHash } from 'node:crypto';
import { NatsError } from 'nats.ws';
import { describe, expect, it, vi } from 'vitest';
import { bucketPlace as place, fakeBucket } from '#testing/fakes/fake-bucket.ts';
import { getObject } from './account-download.ts';
import { putObject } from './account-objects.ts';
import { runStoreOperation } from './account-stores.ts';
import type { Transport } from './transport.ts';

const never = new AbortController().signal;

/** Its object consists of one `x`. */
function objectsWorld(info: object | null) {
  const world = fakeBucket(info);
  world.create.mockImplementation(() => {
    world.deliver(1, 1, 0);
    return Promise.resolve(world.progress);
  });
  return world;
}

describe('a bucket operation', () => {
  it('leaves no listener on the connection, however it ends', async () => {
    const { link, transport } = fakeBucket();
    expect(await runStoreOperation(transport, place, 'read', () => Promise.resolve(7))).toEqual({ ok: true, value: 7 });
    await runStoreOperation(transport, place, 'read', () => Promise.reject(new Error('no')));
    expect(link.listeners).toBe(0);
  });

  it('ends with the connection: a write has an unknown outcome, a read is interrupted', async () => {
    const { link, transport } = fakeBucket();
    const run = vi.fn(() => new Promise<never>(() => undefined));
    const [change, read] = [
      runStoreOperation(transport, place, 'change', run),
      runStoreOperation(transport, place, 'read', run),
    ];
    await expect.poll(() => run).toHaveBeenCalledTimes(2);
    link.end();
    expect(await change).toEqual({ ok: false, error: { code: 'outcomeUnknown' } });
    expect(await read).toEqual({ ok: false, error: { code: 'interrupted' } });
  });

  it.each([
    ['503', 'read', { code: 'noResponders' }],
    ['TIMEOUT', 'read', { code: 'timeout' }],
    ['TIMEOUT', 'change', { code: 'outcomeUnknown' }],
    ['CONNECTION_CLOSED', 'change', { code: 'outcomeUnknown' }],
    ['PERMISSIONS_VIOLATION', 'read', { code: 'denied', operation: 'publish' }],
    ['MAX_PAYLOAD_EXCEEDED', 'change', { code: 'requestTooLarge', limitBytes: 1000 }],
    ['BAD_JSON', 'read', { code: 'refused', errorCode: null, description: 'its words' }],
  ] as const)('classifies the error %s of a %s', async (code, intent, fault) => {
    const { transport } = fakeBucket();
    const failing = () => Promise.reject(new NatsError('its words', code));
    expect(await runStoreOperation(transport, place, intent, failing)).toEqual({
      ok: false,
      error: fault,
    });
  });

  it('does not start on a connection that is not live', async () => {
    const { transport } = fakeBucket();
    const stale = { ...transport, state: 'stale' } as Transport;
    const run = () => Promise.reject(new Error('begun'));
    expect(await runStoreOperation(stale, place, 'read', run)).toEqual({
      ok: false,
      error: { code: 'notLive', state: 'stale' },
    });
  });
});

const unreported = { begun: () => undefined, acknowledged: () => undefined };
const upload = { entry: 'YQ==', name: 'a', description: '', content: new Blob(['x']), revision: 0 };

it('a failed upload leaves its chunks for the caller to clean up, because an entry may refer to them', async () => {
  const { write, purged, transport } = objectsWorld({ nuid: 'old' });
  write.mockResolvedValueOnce({ seq: 1 }).mockRejectedValueOnce(new NatsError('no acknowledgement', 'TIMEOUT'));
  const begun: string[] = [];
  const put = await putObject(transport, place, upload, { ...unreported, begun: (one) => void begun.push(one) }, never);
  expect(put).toEqual({ ok: false, error: { code: 'outcomeUnknown' } });
  expect(begun).toEqual([write.mock.calls[0]?.[0]]);
  expect(purged).toEqual([]);
});

it('an upload whose chunks are refused stops after those in flight', async () => {
  const { write, transport } = objectsWorld(null);
  write.mockRejectedValue(new Error('full'));
  const large = { ...upload, content: new Blob([new Uint8Array(4_000_000)]) };
  expect(await putObject(transport, place, large, unreported, never)).toMatchObject({ error: { description: 'full' } });
  expect(write).toHaveBeenCalledTimes(8);
});

it.each(['hex', 'base64', 'base64url'] as const)('a download is checked against a digest in %s', async (encoding) => {
  const download = (content: string) => {
    const digest = `SHA-256=${createHash('sha256').update(content).digest(encoding)}`;
    const { transport } = objectsWorld({ nuid: 'id', size: 1, digest });
    return getObject(transport, place, upload, () => Promise.resolve(), never);
  };
  expect(await download('x')).toMatchObject({ value: { isWhole: true } });
  expect(await download('y')).toMatchObject({ value: { isWhole: false } });
});

it.each([0, 0.5, 2, undefined])('a download of one byte fails if its entry gives the size %s', async (size) => {
  const digest = `SHA-256=${createHash('sha256').update('x').digest('hex')}`;
  const { transport } = objectsWorld({ nuid: 'id', size, digest });
  const take = vi.fn(() => Promise.resolve());
  expect(await getObject(transport, place, upload, take, never)).toMatchObject({ value: { isWhole: false } });
  expect(take).toHaveBeenCalledTimes(size === 2 ? 1 : 0);
});

describe('an object whose entry could match the chunks of other objects', () => {
  it.each(['>', '*', 'a.>', '', ['>'], 7, null])('is not replaced: %j', async (nuid) => {
    const { write, transport } = objectsWorld({ nuid });
    const put = await putObject(transport, place, upload, unreported, never);
    expect(put).toMatchObject({ ok: false, error: { code: 'refused' } });
    expect(write).not.toHaveBeenCalled();
  });

  it('is distinguished from one with its own chunks and from a link, which has none', async () => {
    for (const info of [{ nuid: 'O2kqx8Lz' }, {}, null]) {
      const { purged, transport } = objectsWorld(info);
      expect(await putObject(transport, place, upload, unreported, never)).toMatchObject({ ok: true });
      expect(purged).toEqual(info?.nuid === undefined ? [] : ['$O.b.C.O2kqx8Lz']);
    }
  });
});
