// @ts-check
/** Tokens for a frame that the Conclave service serves. The service enforces the account, the role and the scopes. */

/**
 * @param {object} options
 * @param {string} options.service its address, with the cluster's path if it serves several
 * @param {string} options.adminToken from `conclave token add`; it never leaves the back end
 * @param {number} [options.lifetime] in seconds
 * @returns {import('./server.mjs').Tokens}
 */
export function serviceTokens({ service, adminToken, lifetime = 600 }) {
  /** @param {string} method @param {string} path @param {object} [body] */
  async function ask(method, path, body) {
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
    issue: ({ name, account, role, scopes }) => ask('POST', '', { name, account, role, scopes, expiresIn: lifetime }),
    revoke: (id) => ask('DELETE', `/${id}`),
  };
}
