// @ts-check
import { closeClient, connectClient, subscribe } from '../streaming/connection.mjs';
import { eventOf } from './streaming-assets.mjs';

/** @typedef {{ demo: import('./streaming-assets.mjs').DemoSystem, system: import('../streaming/system.mjs').StreamingServers }} RunningSystem */

/**
 * Starts the publishers and the online durables of the demo's NATS Streaming systems.
 * @param {readonly RunningSystem[]} systems
 * @returns {Promise<{ stop: () => Promise<void> }>} stopping leaves the durables offline
 */
export async function startStreamingApps(systems) {
  /** @type {import('../streaming/connection.mjs').Stan[]} */
  const clients = [];
  /** @type {NodeJS.Timeout[]} */
  const timers = [];
  const stop = async () => {
    timers.forEach(clearInterval);
    await Promise.all(clients.splice(0).map(closeClient));
  };
  try {
    for (const { demo, system } of systems) {
      for (const { clientId, isStalled, ...settings } of demo.online) {
        const client = await connectClient(system, clientId);
        clients.push(client);
        await subscribe(client, settings, (message) => isStalled || message.ack());
      }
      for (const { name, messages, rate, publisher } of demo.channels) {
        if (rate === undefined) continue;
        const client = await connectClient(system, publisher);
        clients.push(client);
        let number = messages;
        // While no server is active, messages are dropped.
        timers.push(setInterval(() => client.publish(name, eventOf(name, (number += 1)), () => {}), 1_000 / rate));
      }
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { stop };
}
