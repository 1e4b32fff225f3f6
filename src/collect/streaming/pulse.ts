import type { Cancel } from '#domain/base/clock.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { isKnownToLack } from '#domain/base/version.ts';
import type { HeartbeatFacts, PingFacts } from '#domain/streaming/system/facts.ts';
import { anyToken, isToken, subject, tokens } from '#transport/subject.ts';
import type { Reply, Transport } from '#transport/transport.ts';
import { pingBody, readHeartbeat } from '#wire/streaming/presence.ts';
import type { SourceDeps } from './repeated-poll.ts';

const period: DurationMs = 500;
/** Periods are counted instead of time, so that a stall of our own is not taken for a server's silence. */
const maxQuietPeriods = 6;
/** A refused request is logged by the server, so it is repeated rarely. */
const deniedPeriods = 120;
const maxHeartbeats = 64;

/** Pings the active servers and listens to their heartbeats, which it never answers. */
export class Pulse {
  #ping: PingFacts | null = null;
  readonly #heartbeats = new Map<string, { readonly facts: HeartbeatFacts; quiet: number }>();
  #vacantAt: LocalMs | null = null;
  #unanswered = 0;
  #pausedFor = 0;
  #undo: readonly Cancel[] = [];
  #cancelTick: Cancel = () => undefined;

  constructor(
    private readonly deps: SourceDeps,
    private readonly transport: Transport,
    private readonly clusterId: () => string | null,
    private readonly discoverPrefix: (clusterId: string) => string,
  ) {}

  get ping(): PingFacts | null {
    return this.#ping;
  }

  get vacantAt(): LocalMs | null {
    return this.#vacantAt;
  }

  get heartbeats(): readonly HeartbeatFacts[] {
    return [...this.#heartbeats.values()].map(({ facts, quiet }) => ({
      ...facts,
      hasCeased: quiet > maxQuietPeriods,
    }));
  }

  start(): void {
    if (this.#undo.length > 0) return;
    this.#ping = null;
    this.#unanswered = 0;
    this.#undo = [
      this.transport.subscribe(subject('_STAN', 'ft', anyToken, anyToken), { message: (one) => this.#hear(one) }),
      this.transport.onState(() => {
        this.#ping = null;
        // The silence may have been that of our own NATS server, so the next one gets two periods.
        this.#unanswered = Math.min(this.#unanswered, maxQuietPeriods - 2);
        for (const heard of this.#heartbeats.values()) if (heard.quiet <= maxQuietPeriods) heard.quiet = 0;
      }),
    ];
    this.#tick();
  }

  stop(): void {
    this.#cancelTick();
    for (const undo of this.#undo) undo();
    this.#undo = [];
  }

  /** Resolves once all servers seem to have replied. */
  async send(): Promise<void> {
    const [clusterId, { transport }] = [this.clusterId(), this];
    if (clusterId === null || transport.state !== 'live' || this.#pausedFor > 0) return;
    if (!isToken(clusterId) || clusterId.length > 256) {
      this.#conclude('noResponders', 0);
      return;
    }
    const pings = subject(...tokens(this.discoverPrefix(clusterId)), clusterId, 'pings');
    const gathered = await transport.gather(pings, pingBody, {
      deadlineMs: period * (maxQuietPeriods + 1),
      quietMs: 200,
      expect: () => {
        this.#conclude('replied', this.#ping?.responders ?? 0);
        return false;
      },
    });
    if (gathered.ok) {
      if (this.#ping?.result === 'replied') this.#conclude('replied', gathered.value.replies.length);
    } else if (gathered.error.code === 'noResponders') this.#conclude('noResponders', 0);
    else if (gathered.error.code === 'denied')
      [this.#ping, this.#unanswered, this.#pausedFor] = [null, 0, deniedPeriods];
  }

  #tick(): void {
    const { transport, deps } = this;
    this.#cancelTick = deps.clock.after(period, () => this.#tick());
    if (transport.state !== 'live') return;
    // Tells our own NATS server's silence from that of the streaming server, before the pings would.
    void transport.rtt();
    for (const heard of this.#heartbeats.values()) heard.quiet += 1;
    this.#pausedFor = Math.max(0, this.#pausedFor - 1);
    if (this.#pausedFor > 0 || this.clusterId() === null) return;
    const isAmbiguous = isKnownToLack(transport.server?.version, 'noResponders');
    if (this.#unanswered >= maxQuietPeriods) this.#conclude(isAmbiguous ? 'noResponders' : 'silence', 0);
    this.#unanswered += 1;
    this.send().catch(deps.onError);
  }

  #conclude(result: PingFacts['result'], responders: number): void {
    const before = this.#ping;
    if (result !== 'silence') this.#unanswered = 0;
    this.#ping = { result, responders, since: before?.result === result ? before.since : this.deps.clock.now() };
    if (result === 'noResponders') this.#vacantAt = this.#ping.since;
    const hasOthers = before !== null && before.responders > 0 && before.responders !== responders;
    if (before !== null && (before.result !== result || hasOthers)) this.deps.onChange();
  }

  #hear({ subject: sentTo, payload, receivedAt: at }: Reply): void {
    const heartbeat = readHeartbeat(sentTo, payload);
    if (heartbeat === null) return;
    const firstAt = this.#heartbeats.get(heartbeat.serverId)?.facts.firstAt ?? at;
    if (!this.#heartbeats.delete(heartbeat.serverId)) this.deps.onChange();
    this.#heartbeats.set(heartbeat.serverId, { facts: { ...heartbeat, firstAt, at, hasCeased: false }, quiet: 0 });
    const [oldest] = this.#heartbeats.keys();
    if (oldest !== undefined && this.#heartbeats.size > maxHeartbeats) this.#heartbeats.delete(oldest);
  }
}
