/** Keycloak with its defaults, and only the steps of `docs/operate/single-sign-on.md`. */
import { writeFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { leaveBy } from '#e2e/support/console.ts';
import { stopServices } from '#e2e/support/service.ts';
import { password, test } from '#e2e/support/team.ts';
import { startKeycloak } from './keycloak.ts';

test.afterEach(stopServices);

const minutes = { timeout: 180_000 };
const alert = (page: Page) => page.getByTestId('service-screen').getByRole('alert');
const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const expectRole = (page: Page, role: string) => expect(page.getByText(`· ${role}`)).toBeVisible(minutes);

async function signIn(page: Page) {
  await click(page, 'Continue with single sign-on');
  await page.getByLabel('Username or email').fill('ann');
  await page.getByLabel('Password', { exact: true }).fill(password);
  await click(page, 'Sign In');
}

test('Keycloak', async ({ page: laptop, browser, team }) => {
  const { url, admin } = await startKeycloak();
  const issuer = `${url}/realms/example`;
  await admin('POST', '', { realm: 'example', enabled: true });
  const [sre, dev] = [
    await admin('POST', '/example/groups', { name: 'sre' }),
    await admin('POST', '/example/groups', { name: 'dev' }),
  ];
  const ann = { username: 'ann', email: 'ann@example.com', firstName: 'Ann', lastName: 'Example', enabled: true };
  const user = `/example/users/${(await admin('POST', '/example/users', { ...ann, credentials: [{ type: 'password', value: password }] })).id}`;
  await admin('PUT', `${user}/groups/${sre.id}`);
  const registration = { clientId: 'conclave', publicClient: false, redirectUris: [`${team.url}/oidc/callback`] };
  const client = `/example/clients/${(await admin('POST', '/example/clients', registration)).id}`;
  const saveSecret = async () =>
    writeFileSync(team.file('secret'), (await admin<{ value: string }>('GET', `${client}/client-secret`)).value);
  const sessionsAtKeycloak = async () => (await admin<unknown[]>('GET', `${client}/user-sessions`)).length;
  await saveSecret();
  writeFileSync(team.file('roles'), '@/sre:administrator\n@/dev:viewer\n');
  const service = await team.start(
    ...['--url', team.url, '--auth-roles', team.file('roles'), '--oidc-issuer', issuer],
    ...['--oidc-client-id', 'conclave', '--oidc-client-secret-file', team.file('secret')],
  );

  await test.step('each step of the recipe that is left out is named in the log', async () => {
    await laptop.goto(team.url);
    await signIn(laptop);
    await expect(alert(laptop)).toContainText('Single sign-on did not succeed');
    expect(service.output()).toContain('"email_verified" is false');
    await admin('PUT', user, { ...ann, emailVerified: true });
    await click(laptop, 'Continue with single sign-on');
    await expect(alert(laptop)).toContainText('You have no role');
    expect(service.output()).toContain('sent no claim "groups" for ann@example.com');
  });

  await test.step('sign-in', async () => {
    const switches = ['full.path', 'id.token.claim', 'access.token.claim', 'userinfo.token.claim'];
    const config = { 'claim.name': 'groups', ...Object.fromEntries(switches.map((name) => [name, 'true'])) };
    const mapper = {
      name: 'groups',
      protocol: 'openid-connect',
      protocolMapper: 'oidc-group-membership-mapper',
      config,
    };
    await admin('POST', `${client}/protocol-mappers/models`, mapper);
    await admin('POST', `${user}/logout`);
    await leaveBy(laptop, 'Sign out');
    await signIn(laptop);
    await expectRole(laptop, 'administrator');
    expect(await admin('GET', `${client}/offline-sessions`)).toEqual([]);
  });

  const phone = await (await browser.newContext()).newPage();
  await test.step('two browsers follow a changed group', async () => {
    await phone.goto(team.url);
    await signIn(phone);
    await expectRole(phone, 'administrator');
    await admin('PUT', `${user}/groups/${dev.id}`);
    await admin('DELETE', `${user}/groups/${sre.id}`);
    await Promise.all([laptop, phone].map((page) => expectRole(page, 'viewer')));
  });

  await test.step('a sign-out in Conclave revokes the token of that browser alone', async () => {
    expect(await sessionsAtKeycloak()).toBe(2);
    await leaveBy(phone, 'Sign out');
    await expect.poll(sessionsAtKeycloak).toBe(1);
  });

  await test.step('a rotated client secret ends no session', async () => {
    await admin('POST', `${client}/client-secret`);
    await expect.poll(service.output, minutes).toMatch(/does not confirm sign-ins.*--oidc-client-secret-file/);
    await saveSecret();
    await admin('PUT', `${user}/groups/${sre.id}`);
    await expectRole(laptop, 'administrator');
  });

  await test.step('a logout at Keycloak closes the console in that browser alone', async () => {
    await signIn(phone);
    await expectRole(phone, 'administrator');
    const logout = await laptop.context().newPage();
    await logout.goto(`${issuer}/protocol/openid-connect/logout`);
    await click(logout, 'Logout');
    await expect(logout.getByRole('heading', { name: 'You are logged out' })).toBeVisible();
    await admin('DELETE', `${user}/groups/${sre.id}`);
    await expect(alert(laptop)).toContainText('has ended your sign-in', minutes);
    await expectRole(phone, 'viewer');
  });
});
