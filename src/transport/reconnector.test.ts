import { beforeEach, describe, expect, it } from 'vitest';
import { FakeDial, FakeLink, FakeLinkClock, settle } from '#testing/fakes/fake-link.ts';
import { Reconnector } from './reconnector.ts';

let clock: FakeLinkClock;
let dial: FakeDial;
beforeEach(() => {
  clock = new FakeLinkClock();
  dial = new FakeDial();
});

const times = { dialTimeoutMs: 2000, slowDialTimeoutMs: 6000, pingIntervalMs: 10_000 };

function keeper(urls: readonly string[]) {
  return new Reconnector({ urls, dial: dial.dial, clock, ...times });
}

/** Returns a keeper that is connected to its first URL. */
async function live(urls: readonly string[] = ['a']) {
  const link = new FakeLink('a');
  dial.outcomes.push(link);
  const kept = keeper(urls);
  const states: string[] = [];
  kept.states.onChange((state) => states.push(state));
  await kept.open();
  states.length = 0;
  return { kept, link, states };
}

describe('opening', () => {
  it('uses the first URL that responds', async () => {
    const link = new FakeLink('b');
    dial.outcomes.push('unreachable', link);
    const kept = keeper(['a', 'b', 'c']);
    expect(kept.states.state).toBe('connecting');
    expect(await kept.open()).toEqual({ ok: true, value: null });
    expect(dial.dialled).toEqual(['a', 'b']);
    expect(kept.link).toBe(link);
    expect(kept.states.state).toBe('live');
    expect(kept.problem).toBeNull();
  });

  it.each([
    [2, true],
    [3, false],
  ])('after a server has given up waiting for the credentials %i times, it is connected: %s', async (late, ok) => {
    dial.outcomes.push(new FakeLink('a'));
    const error = { code: 'unknown', url: 'a', detail: 'Authentication Timeout' } as const;
    const kept = new Reconnector({
      ...times,
      urls: ['a'],
      clock,
      dial: (url, options) => (late-- > 0 ? Promise.resolve({ ok: false, error }) : dial.dial(url, options)),
    });
    expect((await kept.open()).ok).toBe(ok);
  });

  it('tries each URL once, and reports an authentication failure over an unreachable server', async () => {
    dial.outcomes.push('unreachable', 'wrongPassword', 'unreachable');
    const kept = keeper(['a', 'b', 'c']);
    expect(await kept.open()).toMatchObject({ ok: false, error: { code: 'wrongPassword', url: 'b' } });
    expect(dial.dialled).toEqual(['a', 'b', 'c']);
    expect(kept.states.state).toBe('closed');
  });

  it('stops after two authentication failures, to avoid an account lockout', async () => {
    dial.outcomes.push('wrongPassword', 'wrongPassword');
    expect((await keeper(['a', 'b', 'c']).open()).ok).toBe(false);
    expect(dial.dialled).toEqual(['a', 'b']);
  });

  it('ends if closed in the meantime, and drops a connection that succeeds afterwards', async () => {
    const link = new FakeLink('a');
    dial.outcomes.push(link);
    const kept = keeper(['a']);
    const opening = kept.open();
    kept.close();
    expect((await opening).ok).toBe(false);
    expect(link.dropped).toBe(true);
    expect(kept.link).toBeNull();
  });
});

describe('a slow link', () => {
  /** `needs`: how long a dial of each URL takes, in ms. */
  function slow(needs: Record<string, number>) {
    const allowed: string[] = [];
    const kept = new Reconnector({
      ...times,
      urls: Object.keys(needs),
      clock,
      dial: async (url, options) => {
        allowed.push(`${url} ${options.timeoutMs}`);
        await new Promise<void>((resolve) => clock.after(Math.min(needs[url]!, options.timeoutMs), resolve));
        dial.outcomes.push(needs[url]! > options.timeoutMs ? 'unreachable' : new FakeLink(url));
        return dial.dial(url, options);
      },
    });
    void kept.open();
    return { kept, allowed };
  }

  it('gets more time once no URL has connected, and keeps it for the next dial', async () => {
    const { kept, allowed } = slow({ a: 3000, b: 3000 });
    await clock.pass(7000);
    kept.redial();
    await clock.pass(3100);
    expect(allowed).toEqual(['a 2000', 'b 2000', 'a 6000', 'b 6000']);
    expect(kept.states.state).toBe('live');
  });

  it('is reconnected although it was fast at first', async () => {
    const needs = { a: 10 };
    const { kept, allowed } = slow(needs);
    await clock.pass(10);
    needs.a = 3000;
    kept.redial();
    await clock.pass(6500);
    expect(allowed).toEqual(['a 2000', 'a 2000', 'a 6000']);
    expect(kept.states.state).toBe('live');
  });

  it('is not assumed for one frozen server', async () => {
    const { kept, allowed } = slow({ a: Infinity, b: 10 });
    await clock.pass(2010);
    kept.redial();
    await clock.pass(3000);
    expect(allowed).toEqual(['a 2000', 'b 2000', 'a 2000', 'b 2000']);
  });

  it('is given up at first if more time does not help', async () => {
    const { kept } = slow({ a: Infinity });
    await clock.pass(8000);
    expect(kept.states.state).toBe('closed');
  });
});

describe('a lost connection', () => {
  it('fails over to the next URL within 200 ms', async () => {
    const { kept, link, states } = await live(['a', 'b']);
    dial.outcomes.push(new FakeLink('b'));
    link.end();
    expect(kept.link).toBeNull();
    expect(kept.nextAttemptIn).toBe(100);
    await clock.pass(200);
    expect(states).toEqual(['reconnecting', 'live']);
    expect(dial.dialled).toEqual(['a', 'b']);
    expect(kept.nextAttemptIn).toBeNull();
  });

  it('is retried indefinitely, with backoff up to ten seconds', async () => {
    const { kept, link } = await live();
    dial.outcomes.push(...Array<'unreachable'>(8).fill('unreachable'));
    link.end();
    const pauses: (number | null)[] = [];
    for (let i = 0; i < 8; i += 1) {
      pauses.push(kept.nextAttemptIn);
      await clock.pass(kept.nextAttemptIn ?? 0);
    }
    expect(pauses).toEqual([500, 1000, 2000, 4000, 8000, 10_000, 10_000, 10_000]);
    expect(kept.states.state).toBe('reconnecting');
    expect(kept.problem).toMatchObject({ code: 'unreachable' });
    dial.outcomes.push(new FakeLink('a'));
    await clock.pass(10_000);
    expect(kept.states.state).toBe('live');
    expect(kept.problem).toBeNull();
  });

  it('is retried with jitter, so that consoles do not reconnect together', async () => {
    const { kept, link } = await live();
    clock.chance = 0.9;
    link.end();
    expect(kept.nextAttemptIn).toBeCloseTo(700);
    kept.close();
  });

  it('treats one authentication failure as a server reload and gives up after the second', async () => {
    const { kept, link, states } = await live();
    dial.outcomes.push('wrongPassword', 'wrongPassword');
    link.end();
    await clock.pass(60_000);
    expect(states).toEqual(['reconnecting', 'refused']);
    expect(dial.dialled).toHaveLength(3);
    expect(kept.problem).toMatchObject({ code: 'wrongPassword' });
    expect(clock.timers).toBe(0);
  });

  it('resets the authentication failure count once another server accepts the credentials', async () => {
    const { kept, link } = await live(['a', 'b']);
    const second = new FakeLink('a');
    dial.outcomes.push('wrongPassword', second);
    link.end();
    await clock.pass(10_000);
    dial.outcomes.push('wrongPassword', new FakeLink('a'));
    second.end();
    await clock.pass(10_000);
    expect(kept.states.state).toBe('live');
  });

  it('caused by expired credentials is refused with that reason', async () => {
    const { kept, link } = await live();
    dial.outcomes.push('wrongPassword');
    link.end({ code: 'expiredCredentials', url: 'a', detail: null });
    await clock.pass(60_000);
    expect(kept.states.state).toBe('refused');
    expect(kept.problem).toMatchObject({ code: 'expiredCredentials' });
  });

  it('is not retried after closing', async () => {
    const { kept, link } = await live();
    link.end();
    kept.close();
    await clock.pass(60_000);
    expect(dial.dialled).toEqual(['a']);
    expect(kept.states.state).toBe('closed');
    expect(clock.timers).toBe(0);
  });
});

describe('a server that does not respond to PING', () => {
  it('makes the connection stale after two seconds, and another server is dialled three seconds later', async () => {
    const { kept, link, states } = await live(['a', 'b']);
    dial.outcomes.push(new FakeLink('b'));
    link.answersPing = false;
    await clock.pass(11_999);
    expect(states).toEqual([]);
    await clock.pass(1);
    expect(states).toEqual(['stale']);
    await clock.pass(3000);
    expect(states).toEqual(['stale', 'reconnecting']);
    expect(link.dropped).toBe(true);
    await clock.pass(100);
    expect(kept.states.state).toBe('live');
  });

  it('is live again after a late response', async () => {
    const { link, states } = await live();
    link.answersPing = false;
    await clock.pass(13_000);
    link.pong();
    await clock.pass(9000);
    expect(states).toEqual(['stale', 'live']);
    expect(link.dropped).toBe(false);
  });

  it('is tolerated while it sends a large reply, but only for a limited time', async () => {
    const { link, states } = await live();
    link.answersPing = false;
    await clock.pass(10_000);
    for (let second = 0; second < 55; second += 1) {
      link.frames += 1;
      await clock.pass(1000);
    }
    expect(states).toEqual([]);
    dial.outcomes.push(new FakeLink('a'));
    for (let second = 0; second < 15; second += 1) {
      link.frames += 1;
      await clock.pass(1000);
    }
    expect(states).toEqual(['stale', 'reconnecting', 'live']);
  });

  it('is pinged immediately by a probe, and concurrent probes share the result', async () => {
    const { kept, link } = await live();
    link.answersPing = false;
    const probes = [kept.probe(), kept.probe()];
    await clock.pass(700);
    link.pong();
    expect(await Promise.all(probes)).toEqual([700, 700]);
  });

  it('yields no round-trip time for an abandoned probe', async () => {
    const { kept, link } = await live();
    dial.outcomes.push(new FakeLink('a'));
    link.answersPing = false;
    const probe = kept.probe();
    await clock.pass(5000);
    expect(await probe).toBeNull();
  });
});

describe('listeners', () => {
  it('for new connections are called before the state becomes live', async () => {
    const kept = keeper(['a']);
    const seen: string[] = [];
    dial.outcomes.push(new FakeLink('a'));
    kept.onLink((link) => seen.push(`${link.server.url} ${kept.states.state}`));
    await kept.open();
    expect(seen).toEqual(['a connecting']);
  });

  it('for state changes can unsubscribe while being called', async () => {
    const { kept, link } = await live();
    const seen: string[] = [];
    const stop = kept.states.onChange((state) => {
      seen.push(state);
      stop();
    });
    link.end();
    kept.close();
    await settle();
    expect(seen).toEqual(['reconnecting']);
  });
});

describe('for the service', () => {
  const timing = { ...times, pingIntervalMs: 1_000_000 };

  it('reports the problem of a configured URL rather than that of a fallback', async () => {
    dial.outcomes.push('unreachable', 'unknown');
    const kept = new Reconnector({ urls: ['a'], fallbacks: () => ['b'], dial: dial.dial, clock, ...timing });
    expect(await kept.open()).toMatchObject({ error: { url: 'a' } });
    expect(dial.dialled).toEqual(['a', 'b']);
  });

  it('stays refused while one server is down, dials every 10 s, and becomes live again', async () => {
    const link = new FakeLink('a');
    dial.outcomes.push(link, 'unreachable', 'wrongPassword', 'unreachable', 'wrongPassword');
    const kept = new Reconnector({ urls: ['a', 'b'], persistent: true, dial: dial.dial, clock, ...timing });
    await kept.open();
    const states: string[] = [];
    kept.states.onChange((state) => states.push(state));
    link.end();
    await clock.pass(1700);
    expect([kept.problem?.code, kept.nextAttemptIn]).toEqual(['wrongPassword', 10_000]);
    dial.outcomes.push('unreachable', new FakeLink('a'));
    await clock.pass(10_100);
    expect(states).toEqual(['reconnecting', 'refused', 'live']);
  });
});
