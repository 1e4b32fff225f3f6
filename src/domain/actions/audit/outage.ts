import type { ClusterModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { StreamHealth } from '#domain/cluster/model/health.ts';
import { patternMatches } from '#domain/session/access/rights.ts';
import type { AuditOutage } from '#domain/actions/commands/command.ts';
import type { AuditEntry } from './entry.ts';

const stopped: readonly StreamHealth[] = ['leaderless', 'noQuorum', 'unreachable'];

/**
 * Why a record on this subject is not expected to be stored, or `null`. Only a forecast: an import may map the subject,
 * or lead to servers that Conclave does not see.
 */
export function auditOutageOf(
  { streams, servers }: ClusterModel,
  subject: readonly string[],
  entries: readonly AuditEntry[],
): AuditOutage | null {
  const hasSubject = ({ config }: StreamModel) => config?.subjects.some((pattern) => patternMatches(pattern, subject));
  const candidates = [...streams.values()].filter(hasSubject);
  if (candidates.length > 0 && candidates.every(isDown)) return 'down';
  const [latest] = entries.filter(({ published }) => published !== undefined).sort((a, b) => b.at - a.at);
  if (latest?.published === 'failed') return 'rejecting';
  if (candidates.length > 0) return null;
  // A stored record shows that there is a stream, unless a server may have lost its disk since.
  const isOutOfSight = latest !== undefined && [...servers.values()].every(({ upSince }) => (upSince ?? 0) < latest.at);
  return isOutOfSight ? null : 'notFound';
}

function isDown({ health, intake }: StreamModel): boolean {
  return stopped.includes(health) || intake === 'full' || intake === 'sealed';
}
