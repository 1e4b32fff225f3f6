import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { isLate, isResponding } from '#domain/cluster/model/presence.ts';
import { waitUntil } from '#lib/waiting.ts';
import type { PipelineDeps, RereadScope } from './deps.ts';

/** By then a server that has not been seen no longer counts as responding (ms). */
const maxWait: DurationMs = 12_000;
const lookEvery: DurationMs = 100;

/**
 * Reads again, and waits until each server that missed the read has shown a sign of life or is down. Plans count a late
 * server as responding, so this is what keeps a request from resting on one that has just died.
 *
 * Resolves with the servers that answered the read, or with `null` if a server is still in doubt.
 */
export async function freshRound(
  { clock, read, model, signal }: Pick<PipelineDeps, 'clock' | 'read' | 'model' | 'signal'>,
  scope: RereadScope,
): Promise<ReadonlySet<ServerName> | null> {
  const begun = clock.now();
  const answered = await read(scope);
  const isInDoubt = ({ name, presence, lastSeen, isByLeaders }: ServerModel) =>
    !isByLeaders &&
    isResponding(presence) &&
    !answered.has(name) &&
    (lastSeen === null || lastSeen <= begun || isLate(presence));
  const isDecided = () => ![...(model()?.servers.values() ?? [])].some(isInDoubt);
  return (await waitUntil({ clock, signal, timeout: maxWait, pause: lookEvery }, isDecided, Boolean)) ? answered : null;
}
