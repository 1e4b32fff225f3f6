import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { RouteFate } from '#domain/cluster/diagnosis/servers/route-evidence.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import type { Translate } from '#text/translator.ts';

export interface CauseText {
  /** `null`: the finding is its own explanation. */
  readonly verdict: string | null;
  readonly evidence: readonly string[];
  /** What else would look the same. */
  readonly doubt: string | null;
}

const fates = ['closed', 'open', 'closedLater'] as const satisfies readonly RouteFate[];

/** Why a server is out of service, as far as the other servers show it. For any other finding, its evidence. */
export function describeCause(t: Translate, finding: Finding): CauseText {
  const { code, values } = finding;
  const own = [describeFinding(t, finding).evidence];
  if (code === 'serverStopped' || code === 'serverUnheard')
    return { verdict: t(`incidents:cause.${code}`), evidence: own, doubt: null };
  if (code !== 'serverSilent' && code !== 'serverAbsent') return { verdict: null, evidence: own, doubt: null };
  const fate = fates.find((one) => one === values['routes']);
  if (fate === undefined)
    return { verdict: t('incidents:cause.unknown.verdict'), evidence: own, doubt: t('incidents:cause.unknown.doubt') };
  const { witnesses, meshed } = values;
  const count = typeof witnesses === 'number' ? witnesses : 0;
  return {
    verdict: t(`incidents:cause.${fate}.verdict`),
    evidence: [
      t(`incidents:cause.${fate}.routes`, { count }),
      ...own,
      ...(meshed === 1 ? [t('incidents:cause.meshed')] : []),
    ],
    doubt: t(`incidents:cause.${fate}.doubt`),
  };
}
