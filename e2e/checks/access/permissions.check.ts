import { writeFileSync } from 'node:fs';
import { launchService } from '#scripts/service/process.ts';
import { demoBuild } from '#scripts/setup/build.ts';
import { waitFor } from '#scripts/cluster/wait.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { Incident } from '#domain/cluster/diagnosis/incident.ts';
import { roles, type Rights, type Role } from '#domain/session/access/roles.ts';
import { scopes } from '#domain/session/access/scopes.ts';
import { finishSignIn, startProvider } from '#testing/identity-provider.ts';
import { visit } from '#e2e/support/operations.ts';
import { portForProgram } from '#e2e/support/programs.ts';
import { askForAll, foreignAnswers, manualAnswers, namesAccount } from '#e2e/support/rights-matrix.ts';
import { afterServices, stopServices } from '#e2e/support/service.ts';
import { buildOf } from '#e2e/support/service-client.ts';
import { expect, test } from '#e2e/support/test.ts';
import { alpha, bravo, serviceMark, startTwoAccounts } from '#e2e/support/two-accounts.ts';

const grants = roles.flatMap((role) => [role, `${role}@${alpha.account}`]);
const reaches = [{}, { account: alpha.account }] as const;
const everyone: readonly (Rights & { readonly role: Role })[] = reaches.flatMap((reach) => [
  ...roles.map((role) => ({ ...reach, role })),
  ...scopes.map((scope) => ({ ...reach, role: 'administrator', scopes: [scope] }) as const),
]);

for (const line of [newestLine, '2.10'] as const) {
  test(`on ${line}, each role and scope has what the manual says, in the cluster and in one account`, async () => {
    const world = await startTwoAccounts(line, grants);
    try {
      const owner = await world.visitFrame({ name: 'owner', role: 'administrator', expiresIn: 3600 });
      await owner.watch('incidents');
      const { id: incident } = await waitFor(() => owner.rows<Incident>('incidents')[0], { what: 'an incident' });
      const foreign = await world.prepare(bravo, owner);
      const untouched = await world.assetsOf(bravo);
      let assertions = 0;
      for (const rights of everyone) {
        const { role, account, scopes: own } = rights;
        const who = `${role} of ${account ?? 'the cluster'}${own ? ` with ${own.join()}` : ''}`;
        // Only a frame's token has scopes.
        const page = await (own
          ? world.visitFrame({ role, account: account ?? null, scopes: own })
          : world.visitAs(account ? `${role}@${account}` : role));
        const expected = manualAnswers(rights, own ? 'frame' : 'person');
        const refused = account ? foreignAnswers(expected) : {};
        expect(await askForAll(page, await world.prepare(alpha, owner, incident)), who).toEqual(expected);
        if (account) expect(await askForAll(page, foreign, namesAccount), `${who}, in another`).toEqual(refused);
        page.socket.close();
        const answers = [...Object.values(expected), ...Object.values(refused)];
        const allowed = answers.filter((answer) => answer === 'allowed').length;
        console.log(`  ${who}: ${String(allowed)} allowed, ${String(answers.length - allowed)} refused`);
        assertions += answers.length;
      }
      expect(await world.assetsOf(bravo)).toEqual(untouched);
      expect(world.service.output()).not.toContain('Internal error');
      console.log(`The service on nats-server ${world.cluster.version}: ${String(assertions)} assertions`);
    } finally {
      await world.stop();
    }
  });
}

test.afterEach(stopServices);

test('one sign-in has what the manual says for its role in each of two clusters', async () => {
  const given = { staging: 'administrator', production: 'viewer' } as const;
  const worlds = { staging: await startTwoAccounts(newestLine), production: await startTwoAccounts(newestLine) };
  const args: string[] = [];
  for (const [label, world] of Object.entries(worlds)) {
    afterServices(() => world.stop());
    await world.service.stop();
    const context = (user: string) => `${label}=${world.cluster.dir}/service/${serviceMark}${user}.json`;
    args.push('--context', context('admin'), '--account-context', context('a'));
  }
  const [folder, port] = [worlds.staging.cluster.dir, await portForProgram()];
  const url = `http://127.0.0.1:${port}`;
  const provider = await startProvider(folder, `${url}/oidc/callback`);
  afterServices(provider.close);
  provider.people.set('ann', { groups: ['dev'] }).set('owner', {});
  writeFileSync(`${folder}/roles`, '@dev:staging=administrator production=viewer\nowner@example.com:administrator\n');
  args.push(`--url=${url}`, `--port=${port}`, `--auth-roles=${folder}/roles`, `--state=${folder}/both`);
  const service = await launchService([...args, ...provider.args, `--pages=${demoBuild.directory}`]);
  afterServices(() => service.stop());
  const signIn = async (who: string) =>
    (await finishSignIn(await provider.beginSignIn(`${url}/oidc/start`, who))).headers;
  const [ann, ofOwner] = [await signIn('ann'), await signIn('owner')];
  const build = await buildOf(service, ann);
  const place = (label: string) => ({ url: `${url}/clusters/${label}` });
  const pages = {
    staging: await visit(place('staging'), ann, build),
    production: await visit(place('production'), ann, build),
  };

  for (const label of ['staging', 'production'] as const) {
    await waitFor(() => service.output().includes(`[${label}] Signed in to the account`), { what: label });
    // As every page does now and then. It must leave the page of the other cluster alone.
    await pages[label].http('GET', '/session');
    const owner = await visit(place(label), ofOwner, build);
    await owner.watch('incidents');
    const { id } = await waitFor(() => owner.rows<Incident>('incidents')[0], { what: 'an incident' });
    const expected = manualAnswers({ role: given[label] }, 'person');
    expect(await askForAll(pages[label], await worlds[label].prepare(alpha, owner, id)), label).toEqual(expected);
    const allowed = Object.values(expected).filter((answer) => answer === 'allowed');
    console.log(`  ${given[label]} of ${label}: ${allowed.length} of ${Object.keys(expected).length} allowed`);
  }
  expect(service.output()).toContain('[production] Refused runCommand. event=refusal person=ann@example.com');
});
