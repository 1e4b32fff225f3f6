import type { Stan } from 'node-nats-streaming';
import { closeClient, connectClient, subscribe } from '#scripts/streaming/connection.ts';
import type { StreamingServers } from '#scripts/streaming/system.ts';
import { eventOf, type DemoSystem } from './streaming-assets.ts';

export interface RunningSystem {
  demo: DemoSystem;
  system: StreamingServers;
}

/**
 * Starts the publishers and the online durables of the demo's NATS Streaming systems.
 * @returns stopping leaves the durables offline
 */
export async function startStreamingApps(systems: readonly RunningSystem[]): Promise<{ stop: () => Promise<void> }> {
  const clients: Stan[] = [];
  const timers: NodeJS.Timeout[] = [];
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
