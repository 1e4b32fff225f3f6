import { expect, test } from '@playwright/test';
import { demoAccounts } from '#scripts/cluster/accounts.ts';
import { request } from '#scripts/cluster/request.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import { report } from '#scripts/test/bench-results.ts';
import { recordMarks } from '#e2e/support/marks.ts';
import { startWorld, type Cluster, type World } from '#e2e/support/world.ts';
import { fullPicture } from './screen.ts';

const accounts = 300;
const streamsEach = 20;
const tries = 5;

let world: World;
test.afterEach(() => world.dispose());

const names = Array.from({ length: accounts }, (_, index) => `TENANT_${String(index)}`);
const loginOf = (name: string) => ({ user: name, password: 'of-this-test-run' });

/** Too many streams for one response, so the accounts are loaded one by one. */
test('sign-in until the streams of many accounts have loaded', async ({ browser }) => {
  const { text, logins } = demoAccounts(newestLine);
  const tenants = names.map((name) => {
    const { user, password } = loginOf(name);
    return `  ${name} { jetstream: enabled, users: [ { user: ${user}, password: ${password} } ] }`;
  });
  const more = text.replace('accounts {', ['accounts {', ...tenants].join('\n'));
  world = await startWorld({ fill: false, names: ['n1', 'n2', 'n3'], accounts: { text: more, logins } });
  await world.cluster.waitUntilHealthy();
  for (const name of names) await fill(world.cluster, name);

  const took: number[] = [];
  for (let n = 0; n < tries; n += 1) {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(world.demoUrl);
    const admin = page.getByRole('button', { name: /admin/i });
    await admin.waitFor();
    const words = await recordMarks(page, '[data-testid="overview-sentence"]', 'data-testid', ['data-state']);
    const clicked = Date.now();
    await admin.click();
    took.push((await fullPicture(page, { servers: 3, streams: accounts * streamsEach })) - clicked);
    const said = (await words.entries()).map(({ values }) => values['data-state']);
    // The overview must not turn green before all accounts have loaded.
    expect(said.indexOf('ok')).toBe(said.length - 1);
    await context.close();
  }
  report(`sign-in until ${accounts * streamsEach} streams in ${accounts} accounts are read, real`, 'ms', took);
});

async function fill({ servers }: Cluster, account: string) {
  const create = (index: number) => {
    const name = `S${String(index)}`;
    const config = { name, subjects: [`${name}.>`], storage: 'memory' };
    const port = servers[index % servers.length]!.clientPort;
    const made = async () => {
      const reply = (await request(port, loginOf(account), `$JS.API.STREAM.CREATE.${name}`, config)) as object;
      return !('error' in reply);
    };
    return waitFor(made, { what: `${name} of ${account}` });
  };
  await Promise.all(Array.from({ length: streamsEach }, (_, index) => create(index)));
}
