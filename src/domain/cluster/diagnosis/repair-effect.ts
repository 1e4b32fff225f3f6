import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Finding } from './finding.ts';

/** A repair that was carried out for a finding. */
export interface Repair {
  /** As it was when the repair began. */
  readonly finding: Finding;
  readonly endedAt: LocalMs;
}

export type RepairEffect = 'waiting' | 'helped' | 'helpedSome' | 'didNotHelp';

/** Time for an election, for the next poll of the streams and for the next run of a slow rule (ms). */
const settlingTime: DurationMs = 30_000;

/** Whether a repair has helped. `findings`: all that are listed now. Only evidence newer than the repair speaks against it. */
export function repairEffect({ finding: before, endedAt }: Repair, findings: readonly Finding[]): RepairEffect {
  const open = findings.filter(({ phase }) => phase === 'open');
  const now = open.find(({ id }) => id === before.id) ?? open.find((one) => isSuccessor(one, before));
  if (now === undefined) return 'helped';
  if (now.id === before.id && now.count < before.count) return 'helpedSome';
  return (now.asOf ?? now.lastSeen) - endedAt >= settlingTime ? 'didNotHelp' : 'waiting';
}

/** The id of a finding can change with the servers at fault, while its trouble stays. */
function isSuccessor({ code, subjects }: Finding, before: Finding): boolean {
  return code === before.code && subjects.some(({ name }) => before.subjects.some((one) => one.name === name));
}
