import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { TopologyLink } from '#domain/cluster/topology/topology-model.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { maxFindingsPerRule, type Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { flawsOf, type AnonymousAttempt, type SetupFlaw } from './flaws.ts';
import { gapIn, type GapSources, type ReadinessGap } from './gaps.ts';
import { readinessItems, type ItemSource, type ReadinessItemId } from './items.ts';

/** Whether a cluster, or a tenant's account, is fit for production. */
export interface Readiness {
  readonly asOf: LocalMs;
  /** Since when the rules have watched. */
  readonly since: LocalMs;
  readonly items: readonly ReadinessItem[];
  /** `null`: unknown, or not the reader's to know. */
  readonly links: readonly Pick<TopologyLink, 'kind' | 'from' | 'to' | 'state' | 'rtt'>[] | null;
}

export const itemStates = ['failed', 'unchecked', 'passed'] as const;

export interface ReadinessItem {
  readonly id: ReadinessItemId;
  readonly state: (typeof itemStates)[number];
  readonly gap: ReadinessGap | null;
  /** For how long its rules must watch. */
  readonly takes: DurationMs;
  /** Of an unchecked item: what was seen, and counts only if it lasts. */
  readonly findings: readonly Finding[];
  readonly flaws: readonly SetupFlaw[];
  /** The number of subjects for which a finding is marked as intended. */
  readonly intended: number;
}

export interface ReadinessInput extends GapSources {
  readonly diagnosis: Pick<Diagnosis, 'findings' | 'suspected' | 'hasJudged' | 'allSubjects'>;
  readonly since: LocalMs;
  readonly isTenant: boolean;
  /** `null` while it is under way. */
  readonly attempt: AnonymousAttempt | null;
}

const maxNamed = 100;
const ofAccount: readonly ItemSource[] = ['streams', 'replicas', 'consumers', 'accounts'];
/** Their rules wait for the end of a rollout, but the report is about now. */
const countsAtOnce: readonly FindingCode[] = ['versionsDiffer', 'settingsDiffer'];

export function assessReadiness(input: ReadinessInput): Readiness {
  const { model, since, isTenant, diagnosis } = input;
  const { suspected } = diagnosis;
  const raised = [
    ...diagnosis.findings.filter(({ phase }) => phase === 'open'),
    ...suspected.filter(({ code }) => countsAtOnce.includes(code)),
  ];
  const items = readinessItems
    .filter((item) => applies(item, input))
    .map((item): ReadinessItem => {
      const isOwn = ({ code }: Finding) => item.codes.includes(code);
      const own = raised.filter(isOwn);
      const findings = own
        .filter(({ intent }) => intent === undefined)
        .map((one) => withSubjects(one, diagnosis.allSubjects(one.id)));
      const intended = own.reduce((sum, { intent, count }) => sum + (intent === undefined ? 0 : count), 0);
      const flaws = flawsOf(item.id, input, input.attempt);
      const common = { id: item.id, takes: (item.minutes ?? 0) * 60_000, intended, flaws };
      if (findings.length + flaws.length > 0) return { ...common, state: 'failed', gap: null, findings };
      const seen = diagnosis.hasJudged ? suspected.filter(isOwn).slice(0, maxFindingsPerRule.other) : [];
      const gap =
        (seen.length > 0 && 'suspected') || gapOf(item, input) || (model.now - since < common.takes && 'tooSoon');
      return { ...common, state: gap ? 'unchecked' : 'passed', gap: gap || null, findings: seen };
    });
  const links = isTenant ? undefined : input.links()?.value.links;
  return {
    asOf: model.now,
    since,
    items,
    links: links?.map(({ kind, from, to, state, rtt }) => ({ kind, from, to, state, rtt })) ?? null,
  };
}

type Item = (typeof readinessItems)[number];

/** An item about something that does not exist would pass without meaning it. */
function applies({ id, sources }: Item, { isTenant, model, varz }: ReadinessInput): boolean {
  if (isTenant) return sources.length > 0 && sources.every((source) => ofAccount.includes(source));
  if (id === 'meta') return model.metas.size > 0 || model.summary.alone.length === 0;
  return (
    id !== 'certificates' ||
    varz === null ||
    varz.value.some(({ listeners }) => listeners.some((one) => one.requiresTls))
  );
}

function gapOf({ id, sources }: Item, input: ReadinessInput): ReadinessGap | false {
  const { model, diagnosis, attempt } = input;
  if (model.link !== 'live') return 'disconnected';
  if (id === 'anonymous') return attempt === null ? 'starting' : attempt === 'unclear' && 'unclearAttempt';
  if (!diagnosis.hasJudged) return 'starting';
  if (diagnosis.findings.some(({ code }) => code === 'ruleFailed')) return 'ruleFailed';
  return sources.map((source) => gapIn[source](input)).find(Boolean) ?? false;
}

function withSubjects(finding: Finding, all: Finding['subjects'] | null): Finding {
  return all === null ? finding : { ...finding, subjects: [all[0], ...all.slice(1, maxNamed)] };
}

/** Once it is no longer updated, nothing is known to pass. */
export function toStaleReadiness(readiness: Readiness): Readiness {
  const stale = (item: ReadinessItem): ReadinessItem =>
    item.state === 'passed' ? { ...item, state: 'unchecked', gap: 'disconnected' } : item;
  return { ...readiness, items: readiness.items.map(stale) };
}
