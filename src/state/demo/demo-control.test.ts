import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { DemoControl } from './demo-control.ts';

const state = { servers: [{ name: 'n1', state: 'running' }], newServer: 'n2', faults: [] };
const fetched = vi.fn<typeof fetch>();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  vi.stubGlobal('fetch', fetched);
  fetched.mockReset().mockImplementation(() => Promise.resolve(Response.json(state)));
});
afterEach(() => vi.useRealTimers());

it('forgets the state while the demo does not respond, and keeps asking', async () => {
  const control = new DemoControl('abc');
  await control.follow();
  expect(control.store.getState().state).toEqual(state);
  fetched.mockRejectedValueOnce(new TypeError('Failed to fetch'));
  await vi.advanceTimersToNextTimerAsync();
  expect(control.store.getState().state).toBe('unknown');
  expect(vi.getTimerCount()).toBe(1);
});

it('stops asking once its code is refused, so that an old tab cannot lock the next demo', async () => {
  fetched.mockResolvedValueOnce(new Response('no', { status: 403 }));
  const control = new DemoControl('old');
  await control.follow();
  expect(control.store.getState().state).toBe('ended');
  expect(vi.getTimerCount()).toBe(0);
});

it('keeps the reason of a failed command until the next command', async () => {
  const control = new DemoControl('abc');
  fetched.mockResolvedValueOnce(new Response('n3 is frozen\n', { status: 409 }));
  await control.send({ action: 'cause', fault: 'damaged-replica' });
  expect(control.store.getState()).toMatchObject({ running: null, failure: { reason: 'n3 is frozen' } });
  await control.send({ action: 'thaw', server: 'n3' });
  expect(control.store.getState()).toEqual({ state, running: null, failure: null });
});
