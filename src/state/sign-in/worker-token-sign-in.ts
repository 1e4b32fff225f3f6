import { frameWorkerName } from '#domain/session/access/frame-key.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { EngineClient } from '#state/engine/engine-client.ts';
import { workerSpawner } from '#state/engine/spawn-worker.ts';
import { listedServers, readInstallation } from '#state/installation.ts';
import { NatsTokenSignIn } from './nats-token-sign-in.ts';
import type { TokenSignIn } from './token-sign-in.ts';

/**
 * Starts a frame's own engine. `servers` are the host's choice among the URLs of `config.json`, so that a host cannot
 * point the frame elsewhere. If there are none, the first cluster there is used.
 */
export async function workerTokenSignIn(
  engineUrl: string,
  build: string,
  servers: readonly string[],
): Promise<Result<TokenSignIn, 'serverNotListed' | 'noServers'>> {
  const client = new EngineClient(workerSpawner(engineUrl, frameWorkerName), build);
  await readInstallation(client);
  const listed = listedServers();
  const urls = servers.length === 0 ? (listed[0]?.urls ?? []) : servers;
  const isListed = (url: string) => listed.some((cluster) => cluster.urls.includes(url));
  if (urls.length > 0 && urls.every(isListed)) return ok(new NatsTokenSignIn(client, urls));
  client.close();
  return err(urls.length === 0 ? 'noServers' : 'serverNotListed');
}
