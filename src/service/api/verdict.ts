import { levelOf, type AccessLevel } from '#domain/session/access/levels.ts';
import type { SessionHolder } from '#engine/session/session-holder.ts';
import { overviewHeadline } from '#text/overview-headline.ts';
import type { Translate } from '#text/translator.ts';
import { timeOf } from './rows.ts';
import type { VerdictBody } from './schemas.ts';

const statuses: Readonly<Record<VerdictBody['verdict'], VerdictBody['status']>> = {
  healthy: 'good',
  settling: 'warning',
  degraded: 'warning',
  critical: 'critical',
  outage: 'critical',
  checking: 'unknown',
  unknown: 'unknown',
};

const beyondLevel: Readonly<Record<AccessLevel, readonly string[]>> = {
  system: [],
  monitoring: ['What only the system account reports, such as refused sign-ins.'],
  account: ['Servers, the meta group and other accounts, because this is the view of one account.'],
};

export const stillJudging = 'Whatever the slower rules find, because they have not run yet.';

export function unknownVerdict(reason: string, details = ''): VerdictBody {
  return {
    cluster: null,
    status: 'unknown',
    verdict: 'unknown',
    reason,
    details,
    problems: null,
    notJudged: [],
    asOf: null,
  };
}

/** The overview's verdict, except that it is not "healthy" before all rules have run. */
export function verdictJson(t: Translate, { view, status }: Pick<SessionHolder, 'view' | 'status'>): VerdictBody {
  if (view === null || status.identity === null) return unknownVerdict('Conclave is not connected to the cluster.');
  const { cluster, hasJudged, model } = view;
  const isLive = status.link === 'live' && cluster.link === 'live';
  const { code, reason, rest } = overviewHeadline(t, { ...cluster, stale: isLive ? null : 'link' });
  const verdict = code === 'healthy' && !hasJudged ? 'checking' : code;
  const problems = isLive && hasJudged ? (cluster.problems?.count ?? null) : null;
  const level = cluster.tenant === undefined ? levelOf(status.identity) : 'account';
  const seen = [...model.servers.values()].flatMap(({ lastSeen }) => lastSeen ?? []);
  return {
    cluster: cluster.name || null,
    status: verdict === 'healthy' && problems !== 0 ? 'warning' : statuses[verdict],
    verdict,
    reason,
    details: rest,
    problems,
    notJudged: [...beyondLevel[level], ...(hasJudged ? [] : [stillJudging])],
    asOf: timeOf(seen.length === 0 ? null : Math.max(...seen)),
  };
}
