import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { anOperator, startWith } from './account-clusters.ts';
import { watchFindings } from './prove.ts';

const day = 86_400;

it.each([
  ['operatorJwtExpiring', 'P3', 10 * day],
  // The server enforces the expiry, as all do from 2.15.4 on.
  ['operatorJwtExpired', 'P1', 20],
] as const)('%s', { timeout: 300_000 }, async (code, severity, seconds) => {
  const { system, config } = anOperator();
  const world = await startWith(await config({}));
  onTestFinished(() => world.dispose());
  const { cluster } = world;
  const credentials = { kind: 'creds', text: await system.creds('ops') } as const;
  const { page, prove } = await watchFindings(cluster, { credentials });
  onTestFinished(() => page.close());
  const restartWith = async (left: number) => {
    writeFileSync(join(cluster.dir, 'accounts.conf'), await config({}, left));
    await cluster.stop('n3');
    await cluster.start('n3');
  };
  const finding = await prove({
    code,
    severity,
    cause: () => restartWith(seconds),
    repair: () => restartWith(365 * day),
  });
  expect(finding).toMatchObject({ count: 1, values: { operator: 'OP', server: 'n3' } });
});
