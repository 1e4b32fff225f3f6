/** Tokens for a frame that the Conclave service serves. The service enforces the account, the role and the scopes. */
import type { Token, Tokens } from './server.ts';

export function serviceTokens({
  service,
  adminToken,
  lifetime = 600,
}: {
  /** Its address, with the cluster's path if it serves several. */
  service: string;
  /** From `conclave token add`; it never leaves the back end. */
  adminToken: string;
  /** In seconds. */
  lifetime?: number;
}): Tokens {
  async function ask(method: string, path: string, body?: object): Promise<unknown> {
    const reply = await fetch(`${service}/frame-tokens${path}`, {
      method,
      headers: { authorization: `Bearer ${adminToken}`, 'content-type': 'application/json' },
      body: body === undefined ? null : JSON.stringify(body),
      signal: AbortSignal.timeout(8000),
    });
    if (!reply.ok) throw new Error(`Conclave responded with ${reply.status}: ${await reply.text()}`);
    return reply.json();
  }

  return {
    issue: ({ name, account, role, scopes }) =>
      ask('POST', '', { name, account, role, scopes, expiresIn: lifetime }) as Promise<Token>,
    revoke: (id) => ask('DELETE', `/${id}`),
  };
}
