import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { localMs } from '#domain/base/time.ts';
import type { Identity } from '#domain/session/access/identity.ts';
import { protocolVersion, type EngineStatus, type ToEngine } from '#engine/protocol.ts';
import { EngineClient } from './engine-client.ts';
import type { EngineListener } from './engine-port.ts';

const identity: Identity = {
  user: 'a',
  account: '$SYS',
  role: 'system',
  missing: [],
  expires: null,
  permissions: null,
};
const traffic = { requests: 0, bytesIn: 0, undecodable: 0 };
const live: EngineStatus = { link: 'live', connectedTo: 'n1', identity, problem: null, nextAttemptIn: null, traffic };

let sockets: (EngineListener & { readonly sent: ToEngine[] })[];
let client: EngineClient;
const socket = () => sockets.at(-1)!;
const state = () => client.state.getState();
const rows = () => client.rows('servers').listing.getState().rows;
const hello = (build = 'b') => socket().message({ type: 'hello', protocol: protocolVersion, build, entry: 'full' });

function sendRow(name: string) {
  const { id } = socket().sent.find((message) => message.type === 'watch')!;
  const change = { rows: [{ handle: 1, row: { name } }], gone: [], count: 1, last: true };
  socket().message({ type: 'patch', watch: id, topic: 'servers', epoch: 1, seq: 1, ...change });
}

/** Closes the socket, and returns the time until the next one (ms). */
function lose(): number {
  const [count, from] = [sockets.length, Date.now()];
  socket().error();
  while (sockets.length === count) vi.advanceTimersToNextTimer();
  return Date.now() - from;
}

beforeEach(() => {
  vi.useFakeTimers();
  sockets = [];
  const spawn = (listener: EngineListener) => {
    const sent: ToEngine[] = [];
    sockets.push({ ...listener, sent });
    return { post: (message: ToEngine) => void sent.push(message), close: () => undefined };
  };
  client = new EngineClient(spawn, 'b', 'service');
  client.subscribe('servers', {}, () => undefined);
  hello();
  socket().message({ type: 'status', status: live });
  sendRow('n1');
});
afterEach(() => {
  client.close();
  vi.useRealTimers();
});

describe('a page of the service', () => {
  it('dials for ever, with pauses that grow to 2 s and start over after a success', () => {
    expect(Array.from({ length: 50 }, lose)).toEqual([250, 500, 1000, ...Array<number>(47).fill(2000)]);
    hello();
    expect(lose()).toBe(250);
  });

  it('notices a frozen service after 3 s and replaces its socket after 10 s', () => {
    vi.advanceTimersByTime(3000);
    expect([state().health, sockets.length]).toEqual(['silent', 1]);
    vi.advanceTimersByTime(7250);
    expect([state().health, sockets.length]).toEqual(['restarting', 2]);
  });

  it('keeps its rows and its user, as lost, until the service has a session again', () => {
    const problem = { code: 'unreachable', url: 'nats://n1:4222', detail: null } as const;
    lose();
    hello();
    socket().message({ type: 'status', status: { ...live, link: 'closed', identity: null, problem } });
    // The next attempt.
    socket().message({ type: 'status', status: { ...live, identity: null } });
    expect(state()).toMatchObject({ sessionLost: true, status: { link: 'reconnecting', identity, problem } });
    expect(rows()).toEqual([{ name: 'n1' }]);
    socket().message({ type: 'status', status: live });
    sendRow('n2');
    expect([state().sessionLost, rows()]).toEqual([false, [{ name: 'n2' }]]);
  });

  it('never holds a request back for a later socket', async () => {
    const underWay = client.request('refresh', null);
    lose();
    const results = await Promise.all([underWay, client.request('refresh', null)]);
    expect(results).toMatchObject([{ error: { code: 'engineLost' } }, { error: { code: 'engineLost' } }]);
    expect(socket().sent.filter(({ type }) => type === 'req')).toEqual([]);
  });

  it('reports another build only while that is there to be loaded', () => {
    lose();
    hello('next');
    vi.advanceTimersByTime(60_000);
    expect(state().wrongBuild).toBe(true);
    lose();
    expect(state().wrongBuild).toBe(false);
  });

  it('forgets the cluster, and ignores what was still on its way', () => {
    client.forgetSession();
    socket().message({ type: 'status', status: live });
    sendRow('n2');
    expect([state().status, state().sessionLost, rows()]).toEqual([null, false, []]);
  });

  it('takes the offset of the clock from the beats', () => {
    socket().message({ type: 'beat', seq: 1, at: localMs(Date.now() + 600_000), link: 'live' });
    expect(state().clockOffset).toBe(600_000);
  });
});
