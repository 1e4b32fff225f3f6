import { MsgHdrsImpl } from 'nats.ws';
import { vi } from 'vitest';
import type { Transport } from '#transport/transport.ts';
import { FakeLink } from './fake-link.ts';

export const bucketPlace = { api: '$JS.API', bucket: 'b', stream: 'OBJ_b' };

type Fields = Record<string, unknown>;

/** A live transport whose server is played by the test. It has at most one entry, and each consumer announces one message. */
export function fakeBucket(info: object | null = null) {
  const link = new FakeLink();
  const purged: unknown[] = [];
  const consumers: Fields[] = [];
  let entry = info === null ? null : JSON.stringify(info);
  let callback: ((error: null, message: object) => void) | null = null;
  const progress = { delivered: { consumer_seq: 0 }, num_pending: 1 };
  const write = vi.fn((_subject: string, body: Uint8Array | string): Promise<object> => {
    if (typeof body === 'string') entry = body;
    return Promise.resolve({ seq: 1 });
  });
  const create = vi.fn((): Promise<object> => Promise.resolve({ name: 'c', ...progress }));
  const respond = (subject: string, body: Uint8Array | string): Promise<object> | object => {
    if (!subject.startsWith('$JS.API.')) return write(subject, body);
    const request = JSON.parse(String(body) || '{}') as Fields;
    if (subject.includes('.STREAM.INFO.')) return { config: { retention: 'limits' } };
    if (subject.includes('.CONSUMER.INFO.')) return progress;
    if (subject.includes('.PURGE.')) return { purged: purged.push(request['filter']) };
    if (subject.includes('.MSG.GET.'))
      return entry === null ? { error: { code: 404, err_code: 10037 } } : { message: { seq: 1, data: btoa(entry) } };
    consumers.push(request['config'] as Fields);
    return create();
  };
  const native = {
    isClosed: () => false,
    publish: vi.fn(),
    async request(subject: string, body: Uint8Array | string) {
      const response = await respond(subject, body);
      return { json: () => response };
    },
    subscribe(_inbox: string, options: { callback: typeof callback }) {
      ({ callback } = options);
      return { unsubscribe: () => (callback = null) };
    },
  };
  Object.defineProperty(link, 'native', { value: native });
  return {
    ...{ link, native, write, create, purged, consumers, progress },
    transport: { state: 'live', link, inbox: () => 'inbox' } as unknown as Transport,
    isSubscribed: () => callback !== null,
    /** The consumer's delivery with this number. */
    deliver: (number: number, seq: number, pending: number, body = 'x') => {
      const reply = `$JS.ACK.S.c.1.${seq}.${number}.1700000000000000000.${pending}`;
      // As they come from the socket, all parts are in one buffer.
      const all = new TextEncoder().encode(`$KV.b.k${reply}${body}`);
      const [subject, ack, data] = [all.subarray(0, 7), all.subarray(7, -body.length), all.subarray(-body.length)];
      callback?.(null, { data, reply, _rdata: data, _msg: { subject, reply: ack, hdr: -1 } });
    },
    status: (lines: Record<string, string>, reply = '') => {
      const headers = new MsgHdrsImpl(100, 'status');
      for (const [name, value] of Object.entries(lines)) headers.set(name, value);
      callback?.(null, { data: new Uint8Array(), reply, headers });
    },
  };
}
