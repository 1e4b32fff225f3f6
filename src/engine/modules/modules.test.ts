import { expect, it, onTestFinished } from 'vitest';
import { askedIn, ruleOf } from '#contract/contract.ts';
import { signInContract } from '#contract/features/sign-in.ts';
import { accountId } from '#domain/base/ids.ts';
import { emptyFacts } from '#domain/cluster/facts/facts.ts';
import { at } from '#testing/builders.ts';
import { heldSession } from '#testing/engine/held-session.ts';
import { fakeClock } from '#testing/fakes/fake-clock.ts';
import { operations } from '#testing/role-table.ts';
import { generateCluster } from '#testing/scripted-server/cluster.ts';
import type { TopicSource } from '#engine/session/module.ts';
import { tenantSources } from '#engine/tenant/tenant-sources.ts';

async function signedIn() {
  const clock = fakeClock(at(0));
  const { holder, advance, signIn } = heldSession(
    generateCluster({ servers: 3, streams: 1, accounts: ['A'], now: () => clock.now() }),
    clock,
  );
  signIn();
  await advance(2000);
  onTestFinished(() => holder.stop());
  return holder.session!.modules!;
}

const declaredTopics = operations.filter((name) => name.startsWith('watch:') && name !== 'watch:cluster').sort();
const topicsOf = (sources: readonly TopicSource[]) =>
  sources.flatMap(({ topics = {} }) => Object.keys(topics).map((name) => `watch:${name}`)).sort();

it('exactly one module serves each topic and operation of the contract', async () => {
  const modules = (await signedIn()).all;
  expect(topicsOf(modules)).toEqual(declaredTopics);
  const asked = operations.filter((name) => askedIn(name, null) !== null && !(name in signInContract));
  expect(modules.flatMap((one) => Object.keys(one.operations ?? {})).sort()).toEqual([...asked, 'accountQuery'].sort());
});

it('the modules give a tenant the topics that the contract gives it, and no others', async () => {
  const parts = tenantSources(await signedIn(), { account: accountId('A'), facts: emptyFacts });
  expect(topicsOf(parts)).toEqual(declaredTopics.filter((name) => ruleOf(name).access.byTenant));
});
