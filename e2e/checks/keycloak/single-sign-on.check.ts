/** A real browser, a real provider and real minutes. `oidc.real.test.ts` has the responses that are refused. */
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { waitFor } from '#scripts/cluster/wait.ts';
import { ensureFromConda } from '#scripts/setup/conda.ts';
import { startProvider } from '#testing/identity-provider.ts';
import { demoCluster } from '#testing/scripted-server/demo-cluster.ts';
import { startScriptedServer } from '#testing/scripted-server/scripted-server.ts';
import { leaveBy } from '#e2e/support/console.ts';
import { expectCleanIn } from '#e2e/support/axe.ts';
import { bearer } from '#e2e/support/frame-tokens.ts';
import { portForProgram, startProgram } from '#e2e/support/programs.ts';
import { scriptedLogin } from '#e2e/support/scripted.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';
import { password, test } from '#e2e/support/team.ts';

test.use({ ignoreHTTPSErrors: true });
test.describe.configure({ mode: 'parallel' });
test.afterEach(stopServices);

const minutes = { timeout: 300_000 };
const link = '#/c/C1/servers?view=report';
const alert = (page: Page) => page.getByTestId('service-screen').getByRole('alert');
const expectLive = (page: Page) =>
  expect(page.locator('p[data-as-of]').first()).toHaveAttribute('data-state', 'live', minutes);
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function signInAtProvider(page: Page) {
  await page.getByLabel('Account').fill('ann');
  await click(page, 'Next');
}

test('with OpenID Connect', async ({ page, team }) => {
  const provider = await startProvider(team.file(''), `${team.url}/oidc/callback`);
  afterServices(provider.close);
  const staging = await startScriptedServer({ cluster: demoCluster(), login: scriptedLogin });
  afterServices(() => staging.close());
  writeFileSync(team.file('staging.json'), JSON.stringify({ url: staging.urls.join(), ...scriptedLogin }));
  writeFileSync(team.file('roles'), '@dev:staging=administrator nats=viewer\n@qa:staging=viewer\n');
  provider.people.set('ann', { groups: ['dev'] });
  await team.start(
    ...provider.args,
    '--url',
    team.url,
    '--auth-roles',
    team.file('roles'),
    '--context',
    team.file('staging.json'),
  );

  await page.goto(`${team.url}/${link}`);
  await click(page, 'Continue with single sign-on');
  await signInAtProvider(page);
  await expectLive(page);
  await expect(page).toHaveURL(`${team.url}/clusters/nats/${link}`);

  await leaveBy(page, 'Sign out');
  await expect(page.getByText('You have signed out')).toBeVisible();
  provider.behaviour.idToken = { aud: 'other' };
  await click(page, 'Continue with single sign-on');
  // Only after a sign-out does the provider ask again.
  await signInAtProvider(page);
  await expect(alert(page)).toContainText('Single sign-on did not succeed');
  provider.behaviour.idToken = {};
  await click(page, 'Continue with single sign-on');
  await expectLive(page);

  provider.people.set('ann', { groups: ['qa'] });
  await expect(alert(page)).toContainText('no role in this cluster', minutes);
  await expect(page.getByRole('button', { name: 'Sign out' })).toBeVisible();
  await page.getByRole('link', { name: 'staging' }).click();
  await expectLive(page);
  await expect(page.getByRole('button', { name: /^Switch cluster/ })).toHaveText(/^staging \(C1\)\s*$/, {
    useInnerText: true,
  });

  provider.people.delete('ann');
  await expect(alert(page)).toContainText('has ended your sign-in', minutes);
});

test('a person without a role signs out', async ({ page, team }) => {
  const provider = await startProvider(team.file(''), `${team.url}/oidc/callback`);
  afterServices(provider.close);
  writeFileSync(team.file('roles'), '@dev:viewer\n');
  provider.people.set('ann', { groups: [] });
  await team.start(...provider.args, '--url', team.url, '--auth-roles', team.file('roles'));
  await page.setViewportSize({ width: 375, height: 700 });
  await page.goto(team.url);
  await click(page, 'Continue with single sign-on');
  await signInAtProvider(page);
  await expect(alert(page)).toContainText('ann@example.com');
  await expectCleanIn('dark', page, 'a refused sign-in');
  await click(page, 'Sign out');
  await expect(page.getByText('You have signed out')).toBeVisible();
  await page.reload();
  await expect(page.getByRole('button')).toHaveText(['Continue with single sign-on']);
});

test('while the provider is down', async ({ page, team }) => {
  const url = `${team.url}/console`;
  const provider = await startProvider(team.file(''), `${url}/oidc/callback`);
  afterServices(provider.close);
  provider.behaviour.isDown = true;
  const wallCode = randomBytes(16).toString('hex');
  const files = { 'auth-roles': '*:viewer', 'admin-password-file': password, 'wall-code-file': wallCode };
  for (const [name, content] of Object.entries(files)) writeFileSync(team.file(name), content);
  const token = await team.token('add ci --role viewer');
  const named = Object.keys(files).map((name) => `--${name}=${team.file(name)}`);
  const service = await team.start(...provider.args, ...named, '--url', url, '--auth-tokens', team.file('tokens'));

  await page.goto(`${url}/${link}`);
  await click(page, 'Continue with single sign-on');
  await expect(alert(page)).toContainText('cannot use the identity provider');
  await page.getByLabel('Name').fill('admin');
  await page.getByLabel('Password', { exact: true }).fill(password);
  await click(page, 'Sign in');
  await expectLive(page);
  await expect(page).toHaveURL(`${url}/${link}`);
  expect((await fetch(`${url}/api/v1/verdict`, { headers: bearer(token) })).status).toBe(200);
  await page.goto(`${url}/wall.html?wall=provisioned#code=${wallCode}`);
  await expect(page.getByText('n1', { exact: true }).first()).toBeVisible(minutes);
  expect(service.output()).toContain('ERROR The identity provider cannot be used.');
});

test('through oauth2-proxy', async ({ page, team }) => {
  await ensureFromConda('oauth2-proxy');
  const address = `127.0.0.1:${await portForProgram()}`;
  const url = `http://${address}`;
  const provider = await startProvider(team.file(''), `${url}/oauth2/callback`);
  afterServices(provider.close);
  // Together with the proxy's cookie, these exceed Node's usual limit on headers.
  const others = Array.from({ length: 250 }, () => randomBytes(18).toString('hex'));
  provider.people.set('ann', { groups: [...others, 'sre'] });
  writeFileSync(team.file('roles'), '@sre:administrator\n*:viewer\n');
  const headers = ['--auth-header=X-Forwarded-Email', '--auth-groups-header=X-Forwarded-Groups'];
  await team.start(...headers, '--url', url, '--auth-roles', team.file('roles'), '--proxy-from', '127.0.0.1');
  startProgram('oauth2-proxy', [
    '--config=docs/operate/examples/oauth2-proxy.cfg',
    `--http-address=${address}`,
    `--upstream=${team.url}`,
    `--redirect-url=${url}/oauth2/callback`,
    `--oidc-issuer-url=${provider.issuer}`,
    `--provider-ca-file=${provider.caFile}`,
    `--client-secret-file=${provider.secretFile}`,
    `--cookie-secret=${randomBytes(16).toString('hex')}`,
    '--cookie-secure=false',
    '--prompt=consent',
  ]);
  await waitFor(() => fetch(`${url}/ping`), { what: 'oauth2-proxy' });
  const role = (name: string) => expect(page.getByText(name).first()).toBeVisible(minutes);

  await page.goto(`${url}/${link}`);
  await page.getByRole('button', { name: /Sign in with/ }).click();
  await signInAtProvider(page);
  await expectLive(page);
  await expect(page).toHaveURL(`${url}/${link}`);
  await role('Administrator');
  await expect(page.getByText('ann@example.com')).toBeVisible();

  provider.people.set('ann', { groups: ['dev'] });
  await role('Viewer');

  await (await page.context().newPage()).goto(`${url}/oauth2/sign_out`);
  await expect(alert(page)).toContainText('no longer lets this browser through', minutes);
  await click(page, 'Sign in again');
  await page.getByRole('button', { name: /Sign in with/ }).click();
  await expectLive(page);

  provider.people.delete('ann');
  await expect(alert(page)).toContainText('no longer lets this browser through', minutes);
});
