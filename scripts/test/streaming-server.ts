import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';

/** A global set-up: nats-streaming-server, which each worker would otherwise build at the same time. */
export default async function prepareStreamingServer(): Promise<void> {
  await ensureStreamingServer();
}
