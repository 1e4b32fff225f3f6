import type { DomainName, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Feature } from '#domain/base/server-features.ts';
import { hasFeature, isKnownToLack } from '#domain/base/version.ts';
import { missesUntilDown } from '#domain/cluster/model/presence.ts';
import type { JszReply } from '#domain/replies/jsz.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { ServerInfo } from '#domain/replies/server.ts';
import type { StatszReply } from '#domain/replies/statsz.ts';
import { Listeners } from '#transport/listeners.ts';
import { RoundTrips } from './round-trips.ts';

/** Rounds in which a new JetStream server is expected to join a meta group. It joins within seconds of starting. */
const joiningRounds = 3;

/**
 * Servers broadcast their load every 10 s. After this long (ms), a broadcast has been missed.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/events.go#L101
 */
const loadMaxAge: DurationMs = 15_000;

const busyAllowance: DurationMs = 4000;

/** The servers seen since this connection began, and which of them are worth waiting for. */
export class Roster {
  /** The server that is writing a large reply for us, and sends no other meanwhile. */
  busy: ServerName | null = null;
  /** Peers of each meta group as listed by its leader, including those never seen. */
  readonly #members = new Map<DomainName, ReadonlySet<ServerName>>();
  readonly #known = new Map<ServerName, { version: string | null; responding: boolean; hasLeft?: true }>();
  /** Liveness rounds that each server has missed since its last reply. */
  readonly #missed = new Map<ServerName, number>();
  readonly roundTrips = new RoundTrips();
  /** Remaining rounds in which each new server may still join. */
  readonly #joining = new Map<ServerName, number>();
  readonly #loads = new Map<ServerName, LocalMs>();
  #counted = 0;
  readonly #unresponsive = new Listeners<[server: ServerName]>();
  /** Reports each server that stops responding. */
  readonly onUnresponsive = this.#unresponsive.on;

  /** The highest number of servers that any has counted. Infinite while unknown. */
  get serverCount(): number {
    return this.#counted || Infinity;
  }

  /** Records the server that sent an observation. A departure event is not a sign of life. */
  observe(observation: Observation): void {
    if (observation.kind === 'departure' && observation.how === 'shutdown') {
      const leaving = this.#known.get(observation.server.name);
      if (leaving) leaving.hasLeft = true;
    }
    const info = senderOf(observation);
    if (!info) return;
    if (observation.kind === 'summary') this.#noteMembers(observation.reply);
    if (observation.kind === 'statsz') this.#noteLoad(observation.reply, observation.at);
    const known = this.#known.get(info.name);
    if (known) known.version = info.version;
    else this.#known.set(info.name, { version: info.version, responding: true });
    if (!known && info.jetstream) this.#joining.set(info.name, joiningRounds);
  }

  /** Whether a new JetStream server has appeared that no meta leader lists yet. Call once per round. */
  isJoining(): boolean {
    const listedPeers = new Set(this.#named());
    for (const [name, left] of this.#joining) {
      if (listedPeers.has(name) || left === 0) this.#joining.delete(name);
      else this.#joining.set(name, left - 1);
    }
    return this.#joining.size > 0;
  }

  /**
   * Whether a responding server's load is overdue: it stops broadcasting in lame duck mode, and a freshly opened page
   * may have missed the response. If so, the caller should poll all servers. Resets the timer to give that poll time.
   */
  lacksLoad(now: LocalMs): boolean {
    const late = [...this.responding()].filter((name) => now - (this.#loads.get(name) ?? 0) > loadMaxAge);
    for (const name of late) this.#loads.set(name, now);
    return late.length > 0;
  }

  /** Notes a reply to the liveness poll, however late. Returns whether the server is back from an absence. */
  replied(name: ServerName, tookMs: DurationMs): boolean {
    const known = this.#known.get(name);
    this.#known.set(name, { version: known?.version ?? null, responding: true });
    this.roundTrips.add(name, tookMs);
    this.#missed.delete(name);
    return known?.responding !== true;
  }

  /** Notes the servers that missed a liveness round. Returns whether any has thereby stopped responding. */
  missed(names: readonly ServerName[]): boolean {
    let isAnyLost = false;
    for (const name of names) {
      const count = (this.#missed.get(name) ?? 0) + 1;
      this.#missed.set(name, count);
      const known = this.#known.get(name);
      if (!known?.responding || (count < missesUntilDown && !known.hasLeft)) continue;
      known.responding = false;
      isAnyLost = true;
      this.#unresponsive.emit(name);
    }
    return isAnyLost;
  }

  /**
   * The extra time that a server gets for its distance. None once it is down: a late reply still brings it back. One
   * that is busy with our request becomes late as soon as any other, but not down.
   */
  allowanceOf(name: ServerName, isLiveness = true): DurationMs {
    const hasMissed = this.#missed.has(name);
    if (hasMissed && this.#known.get(name)?.responding !== true) return 0;
    const isExcused = name === this.busy && (!isLiveness || hasMissed || this.responding().size === 1);
    return Math.max(this.roundTrips.allowanceOf(name), isExcused ? busyAllowance : 0);
  }

  hasMissed(name: ServerName): boolean {
    return this.#missed.has(name);
  }

  /** All servers that may respond in a round. */
  known(): ReadonlySet<ServerName> {
    return new Set([...this.#known.keys(), ...this.#named()]);
  }

  /**
   * Whether a meta group peer is not responding, or any server if the peers are unknown. Only the accounts can then list
   * its streams.
   */
  hasUnresponsivePeer(): boolean {
    const peers = this.#members.size > 0 ? this.#named() : [...this.#known.keys()];
    return peers.some((name) => !this.#known.get(name)?.responding);
  }

  responding(): ReadonlySet<ServerName> {
    return new Set([...this.#known].filter(([, { responding }]) => responding).map(([name]) => name));
  }

  /** How many respond to a request for this server. Older ones do if their name contains its name. */
  responders(server: ServerName): number {
    return [...this.#known].filter(
      ([name, { responding, version }]) =>
        responding && (name === server || (name.includes(server) && !hasFeature(version, 'exactServerName'))),
    ).length;
  }

  #noteLoad({ server, activeServers, meta }: StatszReply, at: LocalMs): void {
    this.#loads.set(server.name, at);
    this.#counted = Math.max(this.#counted, activeServers ?? Infinity, meta?.size ?? 0);
  }

  /** Only the leader's list of peers is reliable. */
  #noteMembers({ server, meta }: JszReply): void {
    if (!meta?.replicas || meta.leader !== server.name) return;
    const names = meta.replicas.flatMap(({ name }) => (name === null ? [] : [name]));
    this.#members.set(server.domain, new Set([server.name, ...names]));
  }

  #named(): readonly ServerName[] {
    return [...this.#members.values()].flatMap((names) => [...names]);
  }

  /** Whether every responding server is known to have the feature. */
  allHave(feature: Feature): boolean {
    return [...this.#known.values()].every(({ responding, version }) => !responding || hasFeature(version, feature));
  }

  /** Whether any server is too old for IDZ. */
  hasOld(): boolean {
    return [...this.#known.values()].some(({ version }) => isKnownToLack(version, 'idz'));
  }
}

function senderOf(observation: Observation): ServerInfo | null {
  if (observation.kind === 'accountPlacement' || observation.kind === 'tenantReport' || observation.kind === 'server')
    return observation.server;
  return 'reply' in observation ? observation.reply.server : null;
}
