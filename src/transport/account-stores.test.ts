import { createHash } from 'node:crypto';
import { MsgHdrsImpl, NatsError } from 'nats.ws';
import { describe, expect, it, vi } from 'vitest';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { FakeLink } from '#testing/fakes/fake-link.ts';
import { getObject } from './account-download.ts';
import { keyHistory, operationOf, withKeys, writeKeys, type StoredKey } from './account-keys.ts';
import { putObject } from './account-objects.ts';
import type { Transport } from './transport.ts';

const place = { api: '$JS.API', bucket: 'b' };
const never = new AbortController().signal;

/** A live transport with a fake client library. */
function world(views: object, info: object | null = null) {
  const link = new FakeLink();
  const purged: string[] = [];
  let entry = info === null ? null : JSON.stringify(info);
  const missing = new NatsError('no message found', '404');
  missing.api_error = { code: 404, err_code: 10037, description: missing.message };
  const streams = {
    info: () => Promise.resolve({ config: { retention: 'limits' } }),
    getMessage: () => (entry === null ? Promise.reject(missing) : Promise.resolve({ data: Buffer.from(entry) })),
    purge: (_: string, { filter }: { filter: string }) => Promise.resolve(void purged.push(filter)),
  };
  const publish = vi.fn((_: string, body: Uint8Array | string) => {
    if (typeof body === 'string') entry = body;
    return Promise.resolve();
  });
  const reading = {
    unsubscribe: () => undefined,
    async *[Symbol.asyncIterator]() {
      yield await Promise.resolve({ data: Buffer.from('x'), info: { pending: 0 } });
    },
  };
  const subscribe = () => Promise.resolve(reading);
  const client = { publish, subscribe, jetstreamManager: () => Promise.resolve({ streams }), views };
  Object.defineProperty(link, 'native', { value: { jetstream: () => client, isClosed: () => false } });
  return { link, client, purged, transport: { state: 'live', link } as unknown as Transport };
}

const keysWorld = (keys: object = {}) => world({ kv: () => Promise.resolve(keys) });
const objectsWorld = (info: object | null) => world({}, info);

describe('a bucket operation', () => {
  it('leaves no listener on the connection, however it ends', async () => {
    const { link, transport } = keysWorld();
    expect(await withKeys(transport, place, () => Promise.resolve(7))).toEqual({ ok: true, value: 7 });
    await withKeys(transport, place, () => Promise.reject(new Error('no')));
    expect(link.listeners).toBe(0);
  });

  it('ends with the connection: a write has an unknown outcome, a read is interrupted', async () => {
    const { link, transport } = keysWorld();
    const run = vi.fn(() => new Promise<never>(() => undefined));
    const [change, read] = [writeKeys(transport, place, run), withKeys(transport, place, run)];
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
    const { transport } = keysWorld();
    const failing = () => Promise.reject(new NatsError('its words', code));
    expect(await (intent === 'read' ? withKeys : writeKeys)(transport, place, failing)).toEqual({
      ok: false,
      error: fault,
    });
  });

  it('does not start on a connection that is not live', async () => {
    const { transport } = keysWorld();
    const stale = { ...transport, state: 'stale' } as Transport;
    const run = () => Promise.reject(new Error('begun'));
    expect(await withKeys(stale, place, run)).toEqual({
      ok: false,
      error: { code: 'notLive', state: 'stale' },
    });
  });
});

describe('a key revision', () => {
  const entry = (operation: string, reason?: string) => {
    const headers = new MsgHdrsImpl();
    if (reason !== undefined) headers.set('Nats-Marker-Reason', reason);
    return { operation, sm: { headers } } as unknown as StoredKey;
  };

  it('is a put, delete or purge, including removals by the server at a limit', () => {
    expect(['PUT', 'DEL', 'PURGE'].map((word) => operationOf(entry(word)))).toEqual(['PUT', 'DEL', 'PURGE']);
    expect(['MaxAge', 'Purge', 'Remove'].map((reason) => operationOf(entry('PUT', reason)))).toEqual([
      'PURGE',
      'PURGE',
      'DEL',
    ]);
  });

  it('counts as a put if its operation is unknown', () => {
    expect(operationOf(entry('__proto__'))).toBe('PUT');
    expect(operationOf({ operation: 'PUT', sm: { headers: undefined } } as unknown as StoredKey)).toBe('PUT');
    expect(operationOf({ operation: 'DEL' } as StoredKey)).toBe('DEL');
  });

  it('appears in the history in order of arrival', async () => {
    const states = [{ revision: 1 }, { revision: 2 }];
    const keys = {
      history: async function* () {
        yield* states;
        await Promise.resolve();
      },
    };
    const { transport } = keysWorld({
      history: () => Promise.resolve(Object.assign(keys.history(), { getReceived: () => 0 })),
    });
    const read: unknown[] = [];
    await withKeys(transport, place, (bucket) =>
      keyHistory(bucket, 'k', (entry) => read.push(entry), { clock: fakeClock(), signal: never }),
    );
    expect(read).toEqual(states);
  });
});

const unreported = { begun: () => undefined, acknowledged: () => undefined };
const upload = { entry: 'YQ==', name: 'a', description: '', content: new Blob(['x']), revision: 0 };

it('a failed upload leaves its chunks for the caller to clean up, because an entry may refer to them', async () => {
  const { client, purged, transport } = objectsWorld({ nuid: 'old' });
  client.publish.mockResolvedValueOnce().mockRejectedValueOnce(new NatsError('no acknowledgement', 'TIMEOUT'));
  const begun: string[] = [];
  const put = await putObject(transport, place, upload, { ...unreported, begun: (one) => void begun.push(one) }, never);
  expect(put).toEqual({ ok: false, error: { code: 'outcomeUnknown' } });
  expect(begun).toEqual([client.publish.mock.calls[0]?.[0]]);
  expect(purged).toEqual([]);
});

it('an upload whose chunks are refused stops after those in flight', async () => {
  const { client, transport } = objectsWorld(null);
  client.publish.mockRejectedValue(new Error('full'));
  const large = { ...upload, content: new Blob([new Uint8Array(4_000_000)]) };
  expect(await putObject(transport, place, large, unreported, never)).toMatchObject({ error: { description: 'full' } });
  expect(client.publish).toHaveBeenCalledTimes(8);
});

it.each(['hex', 'base64', 'base64url'] as const)('a download is checked against a digest in %s', async (encoding) => {
  const download = (content: string) => {
    const digest = `SHA-256=${createHash('sha256').update(content).digest(encoding)}`;
    const { transport } = objectsWorld({ nuid: 'id', size: 1, digest });
    return getObject(transport, place, upload, () => Promise.resolve(), never);
  };
  expect(await download('x')).toMatchObject({ ok: true });
  expect(await download('y')).toMatchObject({ ok: false, error: { code: 'refused' } });
});

it.each([0, 0.5, 2, undefined])('a download of one byte fails if its entry gives the size %s', async (size) => {
  const digest = `SHA-256=${createHash('sha256').update('x').digest('hex')}`;
  const { transport } = objectsWorld({ nuid: 'id', size, digest });
  const take = vi.fn(() => Promise.resolve());
  expect(await getObject(transport, place, upload, take, never)).toMatchObject({ error: { code: 'refused' } });
  expect(take).toHaveBeenCalledTimes(size === 2 ? 1 : 0);
});

describe('an object whose entry could match the chunks of other objects', () => {
  it.each(['>', '*', 'a.>', '', ['>'], 7, null])('is not replaced: %j', async (nuid) => {
    const { client, transport } = objectsWorld({ nuid });
    const put = await putObject(transport, place, upload, unreported, never);
    expect(put).toMatchObject({ ok: false, error: { code: 'refused' } });
    expect(client.publish).not.toHaveBeenCalled();
  });

  it('is distinguished from one with its own chunks and from a link, which has none', async () => {
    for (const info of [{ nuid: 'O2kqx8Lz' }, {}, null]) {
      const { purged, transport } = objectsWorld(info);
      expect(await putObject(transport, place, upload, unreported, never)).toMatchObject({ ok: true });
      expect(purged).toEqual(info?.nuid === undefined ? [] : ['$O.b.C.O2kqx8Lz']);
    }
  });
});
