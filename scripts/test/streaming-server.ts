import { ensureStreamingServer } from '#scripts/streaming/ensure.ts';

/** A global set-up: the server of NATS Streaming, which each worker would otherwise build for itself. */
export default async function prepareStreamingServer(): Promise<void> {
  await ensureStreamingServer();
}
