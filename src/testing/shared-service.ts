import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Cluster } from '#scripts/cluster/cluster.ts';
import type { OpName, Ops } from '#contract/contract.ts';
import type { Result } from '#lib/result.ts';
import { valueOf } from './nats-home.ts';
import { proxied, serve } from './released-service.ts';

const people = { ann: 'administrator', vera: 'viewer', tess: 'operator@APP' };

/** Starts the service for an administrator, a viewer and a tenant, and waits until it has signed in to both accounts. */
export async function startSharedService(cluster: Cluster, folder: string) {
  const file = (name: string, text: string) => (
    writeFileSync(join(folder, name), text, { mode: 0o600 }),
    join(folder, name)
  );
  const url = cluster.servers.map(({ clientPort }) => `nats://127.0.0.1:${String(clientPort)}`).join();
  const context = (name: string, { user, password }: Cluster['logins']['app']) =>
    file(`${name}.json`, JSON.stringify({ url, user, password }));
  for (const name of ['passwords', 'tokens']) file(name, '');
  file(
    'roles',
    Object.entries(people)
      .map(([name, role]) => `${name}:${role}\n`)
      .join(''),
  );
  const ofAccounts = (['app', 'orders'] as const).map(
    (name) => `--account-context=${context(name, cluster.logins[name])}`,
  );
  const args = [
    `--context=${context('prod', cluster.logins.admin)}`,
    ...ofAccounts,
    `--state=${join(folder, 'state')}`,
  ];
  const service = await serve(folder, args, {});
  const open = async (name: keyof typeof people) => {
    const page = await service.open('prod', proxied(name, ''));
    const ask = <Name extends OpName>(op: Name, sent: Ops[Name]['args']) =>
      page.request(op, sent) as Promise<Result<Ops[Name]['value'], { readonly code: string }>>;
    const value = async <Name extends OpName>(op: Name, sent: Ops[Name]['args']) => valueOf(await ask(op, sent));
    return { ...page, ask, value };
  };
  const ann = await open('ann');
  const signedIn = async () =>
    (await ann.value('accountAccess', null)).accounts.filter(({ own }) => own !== null).length;
  await expect.poll(() => signedIn().catch(() => 0)).toBe(2);
  return { ...service, open, ann };
}
