import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureKeycloak } from '#scripts/setup/keycloak.ts';
import { outputOf, portForProgram } from '#e2e/support/programs.ts';
import { afterServices } from '#e2e/support/service.ts';

/** A new Keycloak in development mode. As `localhost`, it is another site than a service on 127.0.0.1. */
export async function startKeycloak() {
  const { archive, javaHome } = await ensureKeycloak();
  const [folder, port, password] = [
    mkdtempSync(join(tmpdir(), 'conclave-keycloak-')),
    await portForProgram(),
    randomUUID(),
  ];
  await outputOf('tar', '-xzf', archive, '-C', folder, '--strip-components=1');
  const env = {
    ...process.env,
    JAVA_HOME: javaHome,
    KC_BOOTSTRAP_ADMIN_USERNAME: 'admin',
    KC_BOOTSTRAP_ADMIN_PASSWORD: password,
  };
  const args = ['start-dev', '--http-host=127.0.0.1', `--http-port=${port}`];
  const child = spawn(join(folder, 'bin/kc.sh'), args, { env, stdio: 'ignore', detached: true });
  const exited = once(child, 'exit');
  afterServices(async () => {
    if (child.exitCode === null) process.kill(-child.pid!, 'SIGKILL');
    await exited;
    rmSync(folder, { recursive: true });
  });
  const url = `http://localhost:${port}`;
  const adminToken = async () => {
    const body = new URLSearchParams({ grant_type: 'password', client_id: 'admin-cli', username: 'admin', password });
    const reply = await fetch(`${url}/realms/master/protocol/openid-connect/token`, { method: 'POST', body });
    return ((await reply.json()) as { access_token?: string }).access_token;
  };
  await waitFor(adminToken, { what: 'Keycloak has started', timeoutMs: 600_000, intervalMs: 1000 });

  /** A request to the API behind Keycloak's admin console. What it has created is returned as its `id`. */
  async function admin<Reply = { id: string }>(method: string, path: string, body?: object): Promise<Reply> {
    const headers = { authorization: `Bearer ${await adminToken()}`, 'content-type': 'application/json' };
    const reply = await fetch(`${url}/admin/realms${path}`, { method, headers, body: JSON.stringify(body) });
    const text = await reply.text();
    if (!reply.ok) throw new Error(`${method} ${path}: ${reply.status} ${text}`);
    return (text === '' ? { id: reply.headers.get('location')?.split('/').at(-1) } : JSON.parse(text)) as Reply;
  }
  return { url, admin };
}
