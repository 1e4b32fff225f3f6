import type { Outgoing } from '#transport/link.ts';
import { ReconnectingTransport } from '#transport/reconnecting-transport.ts';
import { Reconnector } from '#transport/reconnector.ts';
import { answer } from '#testing/scripted-server/answer.ts';
import type { ScriptedCluster } from '#testing/scripted-server/cluster.ts';
import type { FakeClock } from './fake-clock.ts';
import { FakeDial, FakeLink } from './fake-link.ts';

/** A link to the server `n1` of a simulated cluster, on which replies take time. All times are in ms. */
class SlowLink extends FakeLink {
  /** By server name. */
  readonly roundTrips = new Map<string, number>();
  readonly #frozenUntil = new Map<string, number>();
  #busyUntil = 0;

  constructor(
    private readonly cluster: ScriptedCluster,
    private readonly clock: FakeClock,
  ) {
    super();
  }

  /** The server replies to nothing for this long, and then to everything. If it is `n1`, nothing gets through. */
  freeze(server: string, duration: number): void {
    this.#frozenUntil.set(server, this.clock.now() + duration);
  }

  /** Everything queues behind a large message, whose parts keep arriving for this long. */
  congest(duration: number): void {
    this.#busyUntil = this.clock.now() + duration;
    for (let ms = 0; ms < duration; ms += 200) this.clock.after(ms, () => (this.frames += 1));
  }

  override publish({ subject, body, reply }: Outgoing): void {
    const user = { user: 'admin', account: '$SYS', server: undefined };
    const answered = answer(this.cluster, subject, new TextDecoder().decode(body), user, () => undefined);
    if (answered.kind === 'noResponders') this.#send('n1', () => this.deliver(reply, '', { noResponders: true }));
    else
      for (const { json } of answered.replies) {
        const { server, name = server?.name ?? 'n1' } = json as { name?: string; server?: { name: string } };
        this.#send(name, () => this.deliver(reply, JSON.stringify(json)));
      }
  }

  /** A server answers a PING at once, ahead of the requests that it has just read. */
  override ping(): Promise<void> {
    return new Promise((resolve) => this.#send('n1', resolve, 0));
  }

  #send(server: string, arrive: () => void, takes = this.roundTrips.get(server) ?? 2): void {
    const { clock } = this;
    const thawed = Math.max(clock.now(), ...['n1', server].map((name) => this.#frozenUntil.get(name) ?? 0));
    clock.after(thawed - clock.now() + takes, () =>
      clock.after(Math.max(0, this.#busyUntil - clock.now()), () => {
        this.frames += 1;
        arrive();
      }),
    );
  }
}

/** The real transport over such a link. */
export async function slowTransport(cluster: ScriptedCluster, clock: FakeClock) {
  const link = new SlowLink(cluster, clock);
  const { dial, outcomes } = new FakeDial();
  outcomes.push(link);
  const keeper = new Reconnector({
    urls: ['n1'],
    dial,
    clock,
    dialTimeoutMs: 2000,
    slowDialTimeoutMs: 6000,
    pingIntervalMs: 10_000,
  });
  const options = { keeper, dialWith: () => dial, clock, inboxPrefix: ['_INBOX'], maxReplyBytes: 2 ** 20 };
  const transport = new ReconnectingTransport(options);
  await keeper.open();
  return { link, transport };
}
