import { choosePort, releasePort } from './ports.ts';
import { Relay } from './relay.ts';
import type { Server } from './server.ts';

export interface RouteAddresses {
  /** The address that a server advertises. */
  advertise: string;
  /** The addresses of the other servers. */
  urls: string[];
}

/**
 * Runs each route of a cluster through its own relay, so that one can be cut without affecting the others. Each server
 * dials every other server at an address given only to it. Gossip would reveal the direct address, so each server
 * advertises one with no listener: an address learned by gossip is dialled once and then abandoned. (An address that
 * accepts and closes connections is redialled twenty times a second by every server, indefinitely.)
 */
export class SeparateRoutes {
  /** Keyed by source and destination server. */
  #relays = new Map<string, Relay>();
  /** Pairs, in both orders. */
  #cut = new Set<string>();
  #nobody = choosePort();

  /**
   * A server's route configuration. Its own address stays in the list, because a new meta group derives the expected
   * number of peers from the list's length.
   * @param others all servers in its cluster, including this one
   */
  async of(server: Server, others: readonly Server[]): Promise<RouteAddresses> {
    const ports = others.map((other) =>
      other === server ? Promise.resolve(other.ports.route) : this.#relay(server, other).port,
    );
    const urls = (await Promise.all(ports)).map((port) => `nats://${addressOf(port)}`);
    return { advertise: addressOf(await this.#nobody), urls };
  }

  cut(a: string, b: string): void {
    for (const pair of [pairOf(a, b), pairOf(b, a)]) {
      this.#cut.add(pair);
      this.#relays.get(pair)?.shut();
    }
  }

  join(a: string, b: string): void {
    for (const pair of [pairOf(a, b), pairOf(b, a)]) {
      this.#cut.delete(pair);
      this.#relays.get(pair)?.open();
    }
  }

  isCut(a: string, b: string): boolean {
    return this.#cut.has(pairOf(a, b));
  }

  /** Either server may have dialled a connection. */
  hold(from: string, to: string, isHeld: boolean): void {
    this.#relays.get(pairOf(from, to))?.hold('forward', isHeld);
    this.#relays.get(pairOf(to, from))?.hold('back', isHeld);
  }

  /** Closes the routes of a permanently removed server. A later server of the same name starts fully connected. */
  async forget(name: string): Promise<void> {
    for (const pair of this.#cut) if (pair.split(' ').includes(name)) this.#cut.delete(pair);
    const ended = [...this.#relays].filter(([pair]) => pair.split(' ').includes(name));
    for (const [pair] of ended) this.#relays.delete(pair);
    await Promise.all(ended.map(([, relay]) => relay.close()));
  }

  async close(): Promise<void> {
    await Promise.all([...this.#relays.values()].map((relay) => relay.close()));
    releasePort(await this.#nobody);
  }

  #relay(from: Server, to: Server) {
    const pair = pairOf(from.name, to.name);
    const known = this.#relays.get(pair);
    if (known !== undefined) return known;
    const relay = new Relay(to.ports.route);
    if (this.#cut.has(pair)) relay.shut();
    this.#relays.set(pair, relay);
    return relay;
  }
}

const pairOf = (from: string, to: string) => `${from} ${to}`;

const addressOf = (port: number) => `127.0.0.1:${port}`;
