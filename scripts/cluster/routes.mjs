// @ts-check
import { choosePort, releasePort } from './ports.mjs';
import { Relay } from './relay.mjs';

/** @typedef {import('./server.mjs').Server} Server */

/**
 * @typedef {object} RouteAddresses
 * @property {string} advertise the address that a server advertises
 * @property {string[]} urls the addresses of the other servers
 */

/**
 * Runs each route of a cluster through its own relay, so that one can be cut without affecting the others. Each server
 * dials every other server at an address given only to it. Gossip would reveal the direct address, so each server
 * advertises one with no listener: an address learned by gossip is dialled once and then abandoned. (An address that
 * accepts and closes connections is redialled twenty times a second by every server, indefinitely.)
 */
export class SeparateRoutes {
  /** @type {Map<string, Relay>} keyed by source and destination server */
  #relays = new Map();
  /** @type {Set<string>} pairs, in both orders */
  #cut = new Set();
  #nobody = choosePort();

  /**
   * A server's route configuration. Its own address stays in the list, because a new meta group derives the expected
   * number of peers from the list's length.
   * @param {Server} server
   * @param {readonly Server[]} others all servers in its cluster, including this one
   * @returns {Promise<RouteAddresses>}
   */
  async of(server, others) {
    const ports = others.map((other) => (other === server ? other.ports.route : this.#relay(server, other).port));
    const urls = (await Promise.all(ports)).map((port) => `nats://${addressOf(port)}`);
    return { advertise: addressOf(await this.#nobody), urls };
  }

  /**
   * @param {string} a
   * @param {string} b
   */
  cut(a, b) {
    for (const pair of [pairOf(a, b), pairOf(b, a)]) {
      this.#cut.add(pair);
      this.#relays.get(pair)?.shut();
    }
  }

  /**
   * @param {string} a
   * @param {string} b
   */
  join(a, b) {
    for (const pair of [pairOf(a, b), pairOf(b, a)]) {
      this.#cut.delete(pair);
      this.#relays.get(pair)?.open();
    }
  }

  /**
   * @param {string} a
   * @param {string} b
   */
  isCut(a, b) {
    return this.#cut.has(pairOf(a, b));
  }

  /**
   * Either server may have dialled a connection.
   * @param {string} from
   * @param {string} to
   * @param {boolean} isHeld
   */
  hold(from, to, isHeld) {
    this.#relays.get(pairOf(from, to))?.hold('forward', isHeld);
    this.#relays.get(pairOf(to, from))?.hold('back', isHeld);
  }

  /**
   * Closes the routes of a permanently removed server. A later server of the same name starts fully connected.
   * @param {string} name
   */
  async forget(name) {
    for (const pair of this.#cut) if (pair.split(' ').includes(name)) this.#cut.delete(pair);
    const ended = [...this.#relays].filter(([pair]) => pair.split(' ').includes(name));
    for (const [pair] of ended) this.#relays.delete(pair);
    await Promise.all(ended.map(([, relay]) => relay.close()));
  }

  async close() {
    await Promise.all([...this.#relays.values()].map((relay) => relay.close()));
    releasePort(await this.#nobody);
  }

  /**
   * @param {Server} from
   * @param {Server} to
   */
  #relay(from, to) {
    const pair = pairOf(from.name, to.name);
    const known = this.#relays.get(pair);
    if (known !== undefined) return known;
    const relay = new Relay(to.ports.route);
    if (this.#cut.has(pair)) relay.shut();
    this.#relays.set(pair, relay);
    return relay;
  }
}

/** @param {string} from @param {string} to */
const pairOf = (from, to) => `${from} ${to}`;

/** @param {number} port */
const addressOf = (port) => `127.0.0.1:${port}`;
