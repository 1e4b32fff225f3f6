import { waitFor } from '../../scripts/cluster/wait.mjs';
import { newestLine } from '../../scripts/nats-server/lines.mjs';
import type { Incident } from '../../src/domain/cluster/diagnosis/incident';
import { roles, type Rights, type Role } from '../../src/domain/session/access/roles';
import { scopes } from '../../src/domain/session/access/scopes';
import { askForAll, foreignAnswers, manualAnswers, namesAccount } from '../support/rights-matrix';
import { expect, test } from '../support/test';
import { alpha, bravo, startTwoAccounts } from '../support/two-accounts';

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
