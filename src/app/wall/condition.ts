import type { DurationMs } from '#domain/base/time.ts';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { EngineState } from '#state/engine/engine-client.ts';
import type { EngineHome } from '#state/engine/engine-home.ts';

/** How often the engine asks every server whether it responds (ms). */
const pollPeriod: DurationMs = 2000;
export const lateAfter: DurationMs = 2 * pollPeriod;
export const staleAfter: DurationMs = 6 * pollPeriod;

/** What a plain request to the service came to. `silent`: neither a response nor an error. */
export type ServiceProbe = 'ended' | 'silent';

/** Why no data arrives. */
export type Interruption =
  | 'network'
  | 'serviceDown'
  | 'serviceSilent'
  | 'unknownCluster'
  | 'otherVersion'
  | 'worker'
  | 'rejected'
  | 'cluster'
  | 'noResponses';

export interface Circumstances extends Omit<EngineState, 'clockOffset' | 'person'> {
  readonly home: EngineHome;
  readonly isOnline: boolean;
  readonly isClusterGone: boolean;
  readonly probe: ServiceProbe | null;
  /** Why the wall's own latest sign-in failed. */
  readonly problem: ConnectProblem | null;
  /** Of the newest data. `null`: there has been none. */
  readonly age: DurationMs | null;
}

const rejections: readonly ConnectProblem['code'][] = ['wrongPassword', 'badCredentials', 'expiredCredentials'];

/** The first broken link on the way from this screen to the servers. `null`: none is known. */
export function interruptionOf(now: Circumstances): Interruption | null {
  const { home, health, status, isOnline, age } = now;
  if (now.isClusterGone) return 'unknownCluster';
  if (now.wrongBuild) return 'otherVersion';
  if (health === 'starting') return null;
  if (health !== 'answering') return home === 'worker' ? 'worker' : serviceInterruption(now);
  if (status?.link === 'live' && !now.sessionLost) return age !== null && age > staleAfter ? 'noResponses' : null;
  const problem = now.problem ?? status?.problem ?? null;
  if (status?.link === 'refused' || (problem !== null && rejections.includes(problem.code))) return 'rejected';
  if (home === 'worker' && !isOnline) return 'network';
  return problem === null && age === null ? null : 'cluster';
}

/** A browser cannot tell a frozen service from a network that drops everything. */
function serviceInterruption({ isOnline, probe, health }: Circumstances): Interruption {
  if (!isOnline) return 'network';
  return probe === 'silent' || (probe === null && health === 'silent') ? 'serviceSilent' : 'serviceDown';
}
