import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { LoginName } from '#scripts/cluster/accounts.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { connectAs } from '#scripts/demo/client.ts';
import { retryingPublishOptions } from './new-stream.ts';

/**
 * Sends a JetStream API request, such as `STREAM.DELETE.name`, and retries until it is accepted: a new or busy cluster
 * may reject or drop requests. Returns the response.
 */
export function askAs(
  cluster: Cluster,
  login: LoginName,
  what: string,
  body?: unknown,
): Promise<Record<string, unknown>> {
  let isReplyLost = false;
  return waitFor(
    async () => {
      const { clientPort } = cluster.server(await cluster.waitForMetaLeader());
      const reply: unknown = await request(clientPort, cluster.logins[login], `$JS.API.${what}`, body).catch(
        (error: unknown) => {
          isReplyLost = true;
          throw error;
        },
      );
      if (isReplyLost && isGone(what, reply)) return { success: true };
      if (!isObject(reply) || 'error' in reply) throw new Error(`refused: ${JSON.stringify(reply)}`);
      return reply;
    },
    { what },
  );
}

/** Sends the request as a user of account APP. */
export const askApp = (cluster: Cluster, what: string, body?: unknown) => askAs(cluster, 'app', what, body);

export async function createStream(
  cluster: Cluster,
  config: { readonly name: string } & Readonly<Record<string, unknown>>,
  login: LoginName = 'app',
) {
  await askAs(cluster, login, `STREAM.CREATE.${config.name}`, config);
}

/** Publishes as a user of account APP and waits until each message is stored. */
export async function publishAsApp(cluster: Cluster, subject: string, ...bodies: readonly string[]) {
  const app = await connectAs(cluster, 'app');
  for (const body of bodies) await app.jetstream().publish(subject, body, retryingPublishOptions);
  await app.close();
}

/** Error codes for "stream not found" and "consumer not found", seen when a delete succeeded but its response was lost. */
const notFound: readonly unknown[] = [10059, 10014];

function isGone(what: string, reply: unknown): boolean {
  if (!/^(STREAM|CONSUMER)\.DELETE\./.test(what) || !isObject(reply) || !isObject(reply['error'])) return false;
  return notFound.includes(reply['error']['err_code']);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}
