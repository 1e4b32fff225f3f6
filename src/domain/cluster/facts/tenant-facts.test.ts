import { expect, it } from 'vitest';
import { aCluster, at } from '#testing/builders.ts';
import { Replay } from '#testing/replay.ts';
import { accountId } from '#domain/base/ids.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { assemble } from '#domain/cluster/assembly/assemble.ts';
import { tenantInventory } from '#domain/cluster/inventory/tenant-inventory.ts';
import { tenantFacts } from './tenant-facts.ts';

const servers = ['n1', 'n2', 'n3'];
const cluster = aCluster()
  .withServers(...servers)
  .withStream('S', servers);

function modelsOf(observations: readonly Observation[]) {
  const replay = new Replay();
  replay.then(100, observations);
  const account = accountId('APP');
  const inventory = tenantInventory(replay.picture.inventory, account);
  return [replay.model, assemble(tenantFacts(replay.facts, account), inventory, null, at(100))];
}

it("leaves the lag of the meta group's followers unknown, and their marks as they are", () => {
  const [whole, own] = modelsOf(cluster.poll(0)).map(({ metas }) =>
    [...metas.values()].flatMap(({ peers }) => peers.map(({ log, mark }) => `${log.kind} ${mark}`)),
  );
  expect(whole).toEqual(['leader ok', 'even ok', 'even ok']);
  expect(own).toEqual(['leader ok', 'unknown ok', 'unknown ok']);
});

it('leaves unknown how many replicas there are to load', () => {
  // A summary names the accounts, without their streams.
  const summaries = cluster.placement(0).flatMap((one): Observation[] => {
    if (one.kind !== 'placement') return [];
    const accounts = one.reply.accounts.map((account) => ({ ...account, streams: [] }));
    return [{ kind: 'summary', at: one.at, reply: { ...one.reply, accounts } }];
  });
  const models = modelsOf([...cluster.liveness(0), ...summaries, cluster.accountPlacementOf('n1', 'APP', 50)]);
  expect(models.map(({ summary }) => summary.reading)).toEqual([
    { read: 1, of: 3 },
    { read: 1, of: null },
  ]);
});
