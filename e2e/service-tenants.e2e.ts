import { request } from '#scripts/cluster/request.ts';
import { newestLine } from '#scripts/nats-server/lines.ts';
import type { TopicName } from '#contract/contract.ts';
import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { allOpenConnections, type ClientList } from '#domain/cluster/model/client-list.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { trendKinds } from '#domain/cluster/trends/trend.ts';
import type { FailureListing } from '#domain/failures/listing.ts';
import { scopes } from '#domain/session/access/scopes.ts';
import { plainJson } from '#lib/plain-json.ts';
import { failureQuery } from '#testing/engine/failing.ts';
import { goTo, waitForOverview } from './support/console.ts';
import { exportJson } from './support/export.ts';
import type { Targets, Visitor } from './support/operations.ts';
import { askForAll, foreignAnswers, manualAnswers, namesAccount } from './support/rights-matrix.ts';
import { expect, test } from './support/test.ts';
import {
  allowedPlan,
  alpha,
  bravo,
  importedAccount,
  keyIn,
  serviceMark,
  startTwoAccounts,
  type Side,
  type TwoAccounts,
} from './support/two-accounts.ts';

const role = 'administrator';
const pairs = [
  [alpha, bravo],
  [bravo, alpha],
] as const;

let world: TwoAccounts;
/** Sees the whole cluster. */
let witness: Visitor;
/** Both are for a person of the same name, with all that a tenant can have. */
let pages: Record<Side['mark'], Visitor>;
const told: readonly TopicName[] = ['streams', 'consumers', 'incidents', 'activity', 'audit'];

test.describe.configure({ mode: 'serial' });

test.beforeAll(async () => {
  world = await startTwoAccounts(newestLine);
  witness = await world.visitAs(role);
  const open = ({ account }: Side) => world.visitFrame({ name: 'alice', role, account });
  pages = { alpha_: await open(alpha), bravo_: await open(bravo) };
  for (const page of [witness, pages.alpha_, pages.bravo_]) for (const topic of told) await page.watch(topic);
});
test.afterAll(() => world.stop());

const textOf = (page: Visitor) => Buffer.concat(page.received).toString('latin1').toLowerCase();

async function act(page: Visitor, command: Readonly<Record<string, unknown>>) {
  const outcome = await page.value<Outcome>('runCommand', await allowedPlan(page, command));
  expect(outcome, String(command['kind'])).toMatchObject({ kind: 'verified' });
}

for (const [own, other] of pairs) {
  test(`a tenant of ${own.account} has its own account, and nothing of another`, async () => {
    const page = pages[own.mark];
    const expected = manualAnswers({ role, account: own.account, scopes }, 'frame');
    const foreign = await world.prepare(other, pages[other.mark]);
    const absent = JSON.parse(JSON.stringify(foreign).replaceAll(other.account, 'ABSENT')) as Targets;
    const audited = () => new Set(witness.rows<AuditEntry>('audit').map(({ id }) => id));
    await witness.value('refresh');
    const before = { assets: await world.assetsOf(other), audit: audited() };

    for (const targets of [foreign, absent])
      expect(await askForAll(page, targets, namesAccount)).toEqual(foreignAnswers(expected));
    expect((await page.http('GET', `/${foreign.download}`)).status).toBe(404);
    await witness.value('refresh');
    expect(audited()).toEqual(before.audit);
    expect((await pages[other.mark].http('GET', `/${foreign.download}`)).status).toBe(200);

    const targets = { ...(await world.prepare(own, page)), download: foreign.download };
    expect(await askForAll(page, targets)).toEqual(expected);
    expect(await world.assetsOf(other)).toEqual(before.assets);
  });
}

test('each tenant is told of its own assets, clients, findings and actions, and gets no byte of the other’s', async () => {
  for (const [{ account, mark, login }, other] of pairs) {
    const page = pages[mark];
    const stream = keyIn(account, 'shared');
    for (const topic of ['lagHistory', 'activity'] as const) await page.watch(topic, { stream });
    for (const { account: named } of [{ account }, other]) {
      const ids = { cluster: '', server: 'n1', account: named, stream: keyIn(named, 'shared') };
      for (const kind of trendKinds) {
        const id = kind === 'consumer' ? keyIn(named, 'shared', 'reader') : ids[kind];
        for (const topic of ['trend', 'rowTrends'] as const)
          await page.watch(topic, { trend: { kind, id, range: 'minutes' } });
      }
    }
    const consumer = await world.clients[login].jetstream().consumers.get('shared', `${mark}reader`);
    (await consumer.next())!.term(`${mark}reason`);
    await act(page, { kind: 'streamStepDown', stream, preferred: null });
    await act(witness, {
      kind: 'streamPurge',
      stream: keyIn(account, 'KV_keys'),
      filter: null,
      upToSequence: null,
      keep: null,
    });
  }

  for (const { mark } of [alpha, bravo]) {
    const page = pages[mark];
    for (const topic of told) {
      const shown = () => plainJson(page.rows(topic)).toLowerCase();
      await expect.poll(shown, { message: topic, timeout: 60_000 }).toContain(mark);
    }
    const failures = (visitor: Visitor) => visitor.value<FailureListing>('listFailures', failureQuery({}));
    await expect.poll(async () => (await failures(witness)).total).toBe(2);
    const { rows } = await failures(page);
    expect(rows).toMatchObject([{ id: 1, why: `${mark}reason` }]);
    expect(await page.value('previewFailures', rows)).toMatchObject({
      previews: [{ subject: `shared.${mark}subject` }],
    });
    // The same requests of the whole cluster's page are running, and must not be shared with a tenant's.
    const repeated = (visitor: Visitor) =>
      Promise.all([visitor.request('accounts', null, 1000), visitor.request('clients', allOpenConnections, 1000)]);
    await Promise.all([repeated(witness), repeated(page), repeated(witness)]);
    const clients = (state: string) => page.value<ClientList>('clients', { ...allOpenConnections, state });
    await expect.poll(() => clients('open')).toMatchObject({ clients: [{ name: `${mark}client` }], total: 1 });
    await expect.poll(async () => plainJson(await clients('closed'))).toContain(`${mark}closed`);
  }

  const marks = [alpha.mark, bravo.mark, serviceMark, importedAccount.toLowerCase()];
  const marksIn = (page: Visitor) => marks.filter((mark) => textOf(page).includes(mark));
  expect([pages.alpha_, pages.bravo_, witness].map(marksIn)).toEqual([[alpha.mark], [bravo.mark], marks]);
  for (const { mark } of [alpha, bravo])
    for (const text of ['body', 'value', 'object', 'description']) expect(textOf(pages[mark])).toContain(mark + text);
  expect(world.service.output()).not.toContain('Internal error');
});

test('the provider’s audit log tells a tenant’s people from its own', async ({ page }) => {
  await page.goto(world.service.address);
  await waitForOverview(page);
  await goTo(page, 'activity');
  const log = page.getByRole('region', { name: 'Audit log' });
  const latest = (command: string) => log.locator(`[data-command="${command}"]`).first();
  await expect(latest('streamStepDown').getByTitle(bravo.account, { exact: true })).toHaveText('Tenant');
  await expect(latest('streamPurge')).toContainText(serviceMark);
  await expect(latest('streamPurge')).not.toContainText('Tenant');
  const { rows } = await exportJson(page, log);
  expect(rows.slice(0, 2).map((row) => Object.entries(row).slice(-2).join(' '))).toEqual([
    `person,${serviceMark}0 tenant,`,
    `person,alice tenant,${bravo.account}`,
  ]);
});

test('under a prefix, a tenant creates, changes and deletes, and its mirror reaches no other account', async () => {
  const page = await world.visitFrame({ role: 'operator', account: importedAccount });
  const create = (config: object) =>
    act(page, { kind: 'streamCreate', account: importedAccount, domain: '', config: JSON.stringify(config) });
  const stream = keyIn(importedAccount, 'shared');
  const external = { api: `${alpha.account}.$JS.API` };
  await create({ name: 'foreign', mirror: { name: 'shared', external } });
  await create({ name: 'shared', subjects: ['shared.>'] });
  await request(world.cluster.server('n1').clientPort, world.importedLogin, 'shared.first', '');
  await create({ name: 'own', mirror: { name: 'shared' } });
  await act(page, { kind: 'streamUpdate', stream, config: '{"name":"shared","subjects":["other.>"]}' });
  await act(page, { kind: 'streamScale', stream, replicas: 3 });
  await act(page, { kind: 'consumerCreate', stream, config: '{"durable_name":"new","ack_policy":"explicit"}' });
  await act(page, { kind: 'consumerDelete', consumer: keyIn(importedAccount, 'shared', 'new') });
  await page.watch('streams');
  const messagesIn = (mirror: string) =>
    page.rows<StreamModel>('streams').findLast(({ name }) => name === mirror)?.state?.messages;
  await expect.poll(() => ['own', 'foreign'].map(messagesIn)).toEqual([1, 0]);
  await act(page, { kind: 'streamDelete', stream });
});
