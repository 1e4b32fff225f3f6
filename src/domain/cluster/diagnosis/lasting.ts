import { isLossCode } from '#domain/cluster/losses/loss.ts';
import type { Finding } from './finding.ts';
import type { Incident } from './incident.ts';

/** The finding about lost messages, which a person can close. */
export function openLossOf({ findings }: Incident): Finding | undefined {
  return findings.find(({ code, phase }) => phase === 'open' && isLossCode(code));
}

/** The finding that asks whether the cluster is rebuilt or another one. */
export function openQuestionOf({ findings }: Incident): Finding | undefined {
  return findings.find(({ code, phase }) => phase === 'open' && code === 'clusterUnrecognised');
}

/** Whether only a person ends such a finding, unless the data comes back. */
export function isLasting(code: string): boolean {
  return isLossCode(code) || code === 'clusterUnrecognised';
}

export function needsPerson({ findings }: Incident): boolean {
  return findings.some(({ code, phase }) => phase === 'open' && isLasting(code));
}
