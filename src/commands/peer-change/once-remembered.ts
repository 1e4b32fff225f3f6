import { anyServerHas } from '#domain/actions/commands/action.ts';
import type { Outcome, Plan } from '#domain/actions/commands/command.ts';
import { snapshotTime } from '#domain/actions/preconditions/copy-risk.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { sleep } from '#lib/waiting.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { withData } from './change-directly.ts';
import { compareData } from './compare-data.ts';
import { prepareBaselines } from './reading.ts';

/** If the new server of an R1 stream would forget it in a crash, the move is verified only once that time is over. */
export async function onceRemembered(deps: PipelineDeps, plan: Plan, key: StreamKey, moved: Outcome): Promise<Outcome> {
  const model = deps.model();
  const stream = model?.streams.get(key);
  if (moved.kind !== 'verified' || !model || stream?.replicas.length !== 1) return moved;
  if (plan.basis.members.length > 1 || !anyServerHas(model, stream.domain, 'newReplicaForgotten')) return moved;
  const baselines = (await prepareBaselines(deps, plan.command))(plan);
  await sleep(deps.clock, snapshotTime, deps.signal);
  return withData(moved, baselines.length === 0 ? 'unknown' : await compareData(deps, baselines, false));
}
