import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { waitFor } from '#scripts/cluster/wait.ts';
import { victim } from './case.ts';
import { streamNotFound, type PlanWorld } from './world.ts';

/** The victim's replicas of these streams lose their files of messages while it restarts. None of them leads afterwards. */
export async function damageReplicas({ cluster, api }: PlanWorld, names: readonly string[]): Promise<void> {
  const isLedByAnother = async (name: string) => {
    const info = await api<{ cluster: { leader?: string } }>(`STREAM.INFO.${name}`, undefined, streamNotFound);
    return info.cluster === undefined || (info.cluster.leader ?? victim) !== victim;
  };
  await cluster.stop(victim);
  for (const name of names) {
    await waitFor(() => isLedByAnother(name), { what: `another leader of ${name}` });
    rmSync(join(cluster.dir, victim, 'jetstream/APP/streams', name, 'msgs'), { recursive: true, force: true });
  }
  await cluster.start(victim);
  await cluster.waitUntilHealthy(60_000);
}
