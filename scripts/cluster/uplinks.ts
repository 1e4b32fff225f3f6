import { Relay } from './relay.ts';
import type { Server } from './server.ts';

/** Runs the connections of each leaf node to its hub through relays of its own, so that one site can be cut off. */
export class Uplinks {
  /** By leaf node: one for each server of the hub. */
  #relays = new Map<string, Relay[]>();
  #cut = new Set<string>();

  /** @returns the ports that it dials */
  portsOf({ name }: Server, hubs: readonly Server[]): Promise<number[]> {
    const relays = this.#relays.getOrInsertComputed(name, () => hubs.map(({ ports }) => new Relay(ports.leaf)));
    return Promise.all(relays.map(({ port }) => port));
  }

  cut(leaf: string): void {
    for (const relay of this.#of(leaf)) relay.shut();
    this.#cut.add(leaf);
  }

  /** Stops all data in both directions. The connections stay open until their pings time out. */
  hold(leaf: string): void {
    this.#hold(leaf, true);
  }

  /** Ends a cut or a hold. */
  join(leaf: string): void {
    this.#hold(leaf, false);
    for (const relay of this.#of(leaf)) relay.open();
    this.#cut.delete(leaf);
  }

  isCut(leaf: string): boolean {
    return this.#cut.has(leaf);
  }

  async close(): Promise<void> {
    await Promise.all([...this.#relays.values()].flat().map((relay) => relay.close()));
  }

  #hold(leaf: string, isHeld: boolean) {
    for (const relay of this.#of(leaf)) {
      relay.hold('forward', isHeld);
      relay.hold('back', isHeld);
    }
  }

  #of(leaf: string) {
    const relays = this.#relays.get(leaf);
    if (relays === undefined) throw new Error(`${leaf} is not a leaf node`);
    return relays;
  }
}
