import { MsgHdrsImpl, NatsError, type JetStreamClient } from 'nats.ws';
import { describe, expect, it, vi } from 'vitest';
import { FakeLink } from '../testing/fakes/fake-link';
import { keyHistory, operationOf, withKeys, type StoredKey } from './account-keys';
import { putObject } from './account-objects';
import type { Transport } from './transport';

const place = { api: '$JS.API', bucket: 'b' };
const never = new AbortController().signal;

/** A live transport with a fake client library. */
function world(views: object) {
  const link = new FakeLink();
  const purged: string[] = [];
  const streams = {
    info: () => Promise.resolve({ config: {} }),
    purge: (_: string, { filter }: { filter: string }) => Promise.resolve(void purged.push(filter)),
  };
  const client = { publish: () => Promise.resolve(), jetstreamManager: () => Promise.resolve({ streams }), views };
  Object.defineProperty(link, 'native', { value: { jetstream: () => client } });
  return { link, client, purged, transport: { state: 'live', link } as unknown as Transport };
}

const keysWorld = (keys: object = {}) => world({ kv: () => Promise.resolve(keys) });

function objectsWorld(info: object | null) {
  const calls: string[] = [];
  const objects = {
    info: () => Promise.resolve(info),
    put: ({ name }: { name: string }) => {
      calls.push(`put ${name}`);
      return Promise.resolve({ digest: 'd' });
    },
  };
  return { calls, ...world({ os: () => Promise.resolve(objects) }) };
}

describe('a bucket operation', () => {
  it('leaves no listener on the connection, however it ends', async () => {
    const { link, transport } = keysWorld();
    expect(await withKeys(transport, place, 'read', () => Promise.resolve(7))).toEqual({ ok: true, value: 7 });
    await withKeys(transport, place, 'read', () => Promise.reject(new Error('no')));
    expect(link.listeners).toBe(0);
  });

  it('ends with the connection: a write has an unknown outcome, a read is interrupted', async () => {
    const { link, transport } = keysWorld();
    const run = vi.fn(() => new Promise<never>(() => undefined));
    const [change, read] = [withKeys(transport, place, 'change', run), withKeys(transport, place, 'read', run)];
    await expect.poll(() => run).toHaveBeenCalledTimes(2);
    link.end();
    expect(await change).toEqual({ ok: false, error: { code: 'outcomeUnknown' } });
    expect(await read).toEqual({ ok: false, error: { code: 'interrupted' } });
  });

  it('changes nothing if the connection ends before the keys are located', async () => {
    const { client, link, transport } = keysWorld();
    client.jetstreamManager = () => new Promise<never>(() => undefined);
    const change = withKeys(transport, place, 'change', () => Promise.reject(new Error('begun')));
    link.end();
    expect(await change).toEqual({ ok: false, error: { code: 'interrupted' } });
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
    expect(await withKeys(transport, place, intent, failing)).toEqual({ ok: false, error: fault });
  });

  it('does not start on a connection that is not live', async () => {
    const { transport } = keysWorld();
    const stale = { ...transport, state: 'stale' } as Transport;
    const run = () => Promise.reject(new Error('begun'));
    expect(await withKeys(stale, place, 'read', run)).toEqual({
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
    const { transport } = keysWorld({ history: () => Promise.resolve(keys.history()) });
    const read = await withKeys(transport, place, 'read', (bucket) => keyHistory(bucket, 'k'));
    expect(read).toEqual({ ok: true, value: states });
  });
});

const unreported = { begun: () => undefined, acknowledged: () => undefined };
const upload = { entry: 'YQ==', name: 'a', description: '', content: new Blob(['x']) };

it('a failed upload leaves its chunks for the caller to clean up, because an entry may refer to them', async () => {
  const objects = {
    info: () => Promise.resolve(null),
    put: async () => {
      // As the client library does.
      const library = client as unknown as JetStreamClient;
      const { streams } = await library.jetstreamManager();
      await library.publish('$O.b.C.new', 'x');
      await streams.purge('OBJ_b', { filter: '$O.b.C.old' });
      await streams.purge('OBJ_b', { filter: '$O.b.C.new' });
      throw new NatsError('no acknowledgement', 'TIMEOUT');
    },
  };
  const { client, purged, transport } = world({ os: () => Promise.resolve(objects) });
  const begun: string[] = [];
  const put = await putObject(transport, place, upload, { ...unreported, begun: (one) => void begun.push(one) }, never);
  expect(put).toEqual({ ok: false, error: { code: 'outcomeUnknown' } });
  expect(begun).toEqual(['$O.b.C.new']);
  expect(purged).toEqual(['$O.b.C.old']);
});

describe('an object whose entry could match the chunks of other objects', () => {
  it.each(['>', '*', 'a.>', '', ['>'], 7, null])('is not replaced: %j', async (nuid) => {
    const { calls, transport } = objectsWorld({ nuid });
    const put = await putObject(transport, place, upload, unreported, never);
    expect(put).toMatchObject({ ok: false, error: { code: 'refused' } });
    expect(calls).toEqual([]);
  });

  it('is distinguished from one with its own chunks and from a link, which has none', async () => {
    for (const info of [{ nuid: 'O2kqx8Lz' }, {}, null]) {
      const { calls, transport } = objectsWorld(info);
      await putObject(transport, place, upload, unreported, never);
      expect(calls).toEqual(['put a']);
    }
  });
});
