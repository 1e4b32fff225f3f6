import type { ClusterModel, StreamModel } from '../../cluster/model/cluster-model';
import type { StreamHealth } from '../../cluster/model/health';
import { patternMatches } from '../../session/access/rights';
import type { AuditOutage } from '../commands/command';
import type { AuditEntry } from './entry';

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
