declare global {
  /** Moves the clock on, runs the timers that are due, and waits for the responses to what they sent. */
  var advanceClock: (to: number) => Promise<void>;
}

/** Runs in a page or worker. From then on, time passes only through `advanceClock`. */
export function installFastClock(start: number): void {
  const realTimeout = setTimeout.bind(globalThis);
  const realClear = clearTimeout.bind(globalThis);
  const timers = new Map<number, { at: number; readonly run: () => void; readonly every: number | null }>();
  let [now, lastId] = [start, 0];
  const add = (run: () => void, delay: number, every: number | null) => {
    timers.set((lastId += 1), { at: now + delay, run, every });
    return lastId;
  };
  const clear = (id: number) => timers.delete(id);

  let isAwaited = false;
  /** The server's messages until a connection is set up: its greeting and a PONG. */
  let toGreet = 0;
  let onResponse: () => void = () => undefined;
  class WatchedSocket extends WebSocket {
    constructor(url: string) {
      super(url);
      toGreet = 2;
      this.addEventListener('message', () => {
        toGreet -= 1;
        onResponse();
      });
    }

    override send(data: string) {
      isAwaited = true;
      super.send(data);
    }
  }

  Date.now = () => now;
  performance.now = () => now - start;
  Object.assign(globalThis, {
    WebSocket: WatchedSocket,
    setTimeout: (run: () => void, delay = 0) => add(run, delay, null),
    setInterval: (run: () => void, delay: number) => add(run, delay, delay),
    clearTimeout: clear,
    clearInterval: clear,
  });
  globalThis.advanceClock = async (to) => {
    now = to;
    isAwaited = false;
    for (const [id, timer] of [...timers]) {
      if (timer.at > now || !timers.has(id)) continue;
      if (timer.every === null) timers.delete(id);
      else timer.at = now + timer.every;
      timer.run();
    }
    await new Promise<void>((resolve) => {
      realTimeout(() => {
        const limit = realTimeout(resolve, isAwaited || toGreet > 0 ? 50 : 0);
        onResponse = () => {
          realClear(limit);
          resolve();
        };
      });
    });
  };
}
