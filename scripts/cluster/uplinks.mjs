// @ts-check
import { Relay } from './relay.mjs';

/** @typedef {import('./server.mjs').Server} Server */

/** Runs the connections of each leaf node to its hub through relays of its own, so that one site can be cut off. */
export class Uplinks {
  /** @type {Map<string, Relay[]>} by leaf node: one for each server of the hub */
  #relays = new Map();
  /** @type {Set<string>} */
  #cut = new Set();

  /**
   * @param {Server} leaf
   * @param {readonly Server[]} hubs
   * @returns {Promise<number[]>} the ports that it dials
   */
  portsOf({ name }, hubs) {
    const relays = this.#relays.get(name) ?? hubs.map(({ ports }) => new Relay(ports.leaf));
    this.#relays.set(name, relays);
    return Promise.all(relays.map(({ port }) => port));
  }

  /** @param {string} leaf */
  cut(leaf) {
    for (const relay of this.#of(leaf)) relay.shut();
    this.#cut.add(leaf);
  }

  /** Stops all data in both directions. The connections stay open until their pings time out. @param {string} leaf */
  hold(leaf) {
    this.#hold(leaf, true);
  }

  /** Ends a cut or a hold. @param {string} leaf */
  join(leaf) {
    this.#hold(leaf, false);
    for (const relay of this.#of(leaf)) relay.open();
    this.#cut.delete(leaf);
  }

  /** @param {string} leaf */
  isCut(leaf) {
    return this.#cut.has(leaf);
  }

  async close() {
    await Promise.all([...this.#relays.values()].flat().map((relay) => relay.close()));
  }

  /** @param {string} leaf @param {boolean} isHeld */
  #hold(leaf, isHeld) {
    for (const relay of this.#of(leaf)) {
      relay.hold('forward', isHeld);
      relay.hold('back', isHeld);
    }
  }

  /** @param {string} leaf */
  #of(leaf) {
    const relays = this.#relays.get(leaf);
    if (relays === undefined) throw new Error(`${leaf} is not a leaf node`);
    return relays;
  }
}
