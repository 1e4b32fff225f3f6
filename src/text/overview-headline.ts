import type { AccountId } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import { isDegraded, type ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import type { AccountModel, HealthMark, MetaGroup } from '#domain/cluster/model/cluster-model.ts';
import type { LoadProgress, Summary } from '#domain/cluster/model/summary.ts';
import type { Leadership } from '#domain/cluster/raft/leadership.ts';
import { formatAge, formatShare } from './format.ts';
import { literal } from './literal.ts';
import { formatList, formatNumber, joinSentences, type ListKind } from './locale.ts';
import { fullName } from './name-label.ts';
import type { Translate } from './translator.ts';

/** The overview's first line: what is wrong and what the next failure would cost. */
export interface OverviewHeadline {
  readonly code: keyof typeof marks;
  /** One word. */
  readonly verdict: string;
  readonly mark: HealthMark;
  /** One sentence: the worst. */
  readonly reason: string;
  readonly rest: string;
}

export interface OverviewHeadlineInput {
  readonly summary: Summary;
  readonly metas: readonly Pick<MetaGroup, 'domain' | 'leadership' | 'quorum'>[];
  /** A tenant may be unable to see the meta group. */
  readonly tenant?: AccountId;
  readonly accounts: readonly Pick<AccountModel, 'id' | 'name' | 'isUnreported'>[];
  readonly problems: Omit<ProblemCount, 'unlisted'> | null;
  /** Why the data is stale: our connection or the engine. `null` if it is current. */
  readonly stale: 'link' | 'engine' | null;
  readonly now: LocalMs;
}

/**
 * Builds the headline from codes and counts; each sentence must be true of every summary. The verdict comes with its
 * reasons. The rest says what the next failure would cost.
 */
export function overviewHeadline(t: Translate, input: OverviewHeadlineInput): OverviewHeadline {
  const { stale, summary } = input;
  const worded = (verdict: keyof typeof marks) => ({
    code: verdict,
    verdict: t(`overview:verdict.${verdict}`),
    mark: marks[verdict],
  });
  if (stale !== null)
    return {
      ...worded('unknown'),
      reason: t(`overview:sentence.lost.${stale}`),
      rest: t('overview:sentence.lost.rest'),
    };
  if (summary.servers === 0) return { ...worded('unknown'), reason: t('overview:sentence.noServers'), rest: '' };
  const wrong = whatIsWrong(t, input);
  const gaps = [...beingRead(t, summary), ...notKnown(t, summary), ...unseen(t, input)];
  const risks = [...(summary.reading === null ? streamRisks(t, summary) : []), ...metaNextLoss(t, input)];
  const verdict = verdictOf(input, wrong.length > 0, gaps.length > 0);
  const [reasons, notes] = wrong.length > 0 ? [wrong, gaps] : [gaps, []];
  const fallback = verdict === 'healthy' ? allUp(t, summary) : lesserTrouble(t, input);
  return {
    ...worded(verdict),
    reason: reasons[0] ?? fallback,
    rest: joinSentences([...reasons.slice(1), ...quietProblems(t, input), ...risks, ...notes]),
  };
}

const marks = {
  healthy: 'ok',
  settling: 'busy',
  degraded: 'warn',
  critical: 'crit',
  outage: 'crit',
  checking: 'unknown',
  unknown: 'unknown',
} as const satisfies Record<string, HealthMark>;

/** "Healthy" needs more than an ok mark: nothing may be wrong, unknown or still loading. */
function verdictOf({ summary, problems }: OverviewHeadlineInput, isWrong: boolean, hasGaps: boolean) {
  const { mark, reading, readingConsumers, uncertain } = summary;
  if (mark === 'crit') return 'outage';
  if (problems?.worst === 'P1') return 'critical';
  if (mark === 'warn' || isWrong) return 'degraded';
  if (mark === 'busy') return 'settling';
  if (reading !== null || readingConsumers !== null || problems === null) return 'checking';
  return mark === 'unknown' || hasGaps || uncertain > 0 ? 'unknown' : 'healthy';
}

function lesserTrouble(
  t: Translate,
  { summary: { underReplicated, damaged, stalled }, metas }: OverviewHeadlineInput,
): string {
  if (damaged) return t('overview:sentence.damaged', { count: damaged });
  if (underReplicated > 0) return t('overview:sentence.underReplicated', { count: underReplicated });
  if (stalled) return t('overview:sentence.stalled', { count: stalled.count, stream: fullName(stalled.first) });
  return t(metas.length === 0 ? 'overview:sentence.detailsOfStreams' : 'overview:sentence.details');
}

function allUp(t: Translate, { servers, streams, listing }: Summary): string {
  if (listing && streams > 0) return t('overview:sentence.streamsUp', { streams });
  return t(streams === 0 ? 'overview:sentence.serversUp' : 'overview:sentence.allUp', { servers, streams });
}

/** Problems that the summary does not count, such as a full stream or disk, are only known from the findings. */
function whatIsWrong(t: Translate, input: OverviewHeadlineInput): readonly string[] {
  const { summary, problems, metas, tenant } = input;
  const hasNoMeta = metas.length === 0 && summary.alone.length === 0 && tenant === undefined;
  const wrong = [
    ...metaGroups(t, input, ['noQuorum']),
    ...stopped(t, summary),
    ...notRespondingSentences(t, input),
    ...(summary.listing?.failure ? [t('overview:sentence.apiFailing')] : []),
    ...(hasNoMeta ? [t('overview:sentence.metaNone')] : []),
    ...metaGroups(t, input, summary.unknownServers.length > 0 ? ['electing'] : ['electing', 'unknown']),
    ...waiting(t, summary),
  ];
  const count = problems?.count ?? 0;
  if (wrong.length > 0) return wrong;
  if (isDegraded(problems)) return [t('overview:sentence.problems', { count })];
  const full = problems?.justFull;
  return full ? [t('overview:sentence.full', { count: full.count, stream: fullName(full.first) })] : [];
}

function quietProblems(t: Translate, { problems }: OverviewHeadlineInput): readonly string[] {
  if (problems === null) return [];
  return [
    ...(problems.worst === 'P3' ? [t('overview:sentence.warnings', { count: problems.count })] : []),
    ...(problems.setAside > 0 ? [t('overview:sentence.setAside', { count: problems.setAside })] : []),
  ];
}

function notRespondingSentences(t: Translate, { summary, now }: OverviewHeadlineInput): readonly string[] {
  const fell = summary.unresponsive.filter(({ since }) => since !== null);
  const unseen = summary.unresponsive.flatMap(({ server, since }) => (since === null ? [server] : []));
  const never = [...unseen, ...summary.unnamedPeers];
  const { leaving } = summary;
  const longest = fell[0]?.since ?? now;
  const age = formatAge(Math.max(now - longest, 0));
  const servers = listed(fell.map(({ server }) => server));
  const unresponsive = fell.length === 1 ? 'overview:sentence.silent' : 'overview:sentence.silentSeveral';
  return [
    ...(fell.length === 0 ? [] : [t(unresponsive, { servers, age })]),
    ...(leaving.length === 0
      ? []
      : [t('overview:sentence.leaving', { count: leaving.length, servers: listed(leaving) })]),
    ...(never.length === 0 ? [] : [t('overview:sentence.neverHeard', { count: never.length, servers: listed(never) })]),
  ];
}

function isAnyLost({
  unresponsive,
  unnamedPeers,
  leaving,
}: Pick<Summary, 'unresponsive' | 'unnamedPeers' | 'leaving'>): boolean {
  return unresponsive.length + unnamedPeers.length + leaving.length > 0;
}

function stopped(t: Translate, summary: Summary): readonly string[] {
  const { unreachable, noQuorum, leaderless, unresponsive } = summary;
  const server = literal(unresponsive[0]?.server ?? '');
  return [
    ...(noQuorum === 0 ? [] : [t('overview:sentence.noQuorum', { count: noQuorum })]),
    ...(unreachable === 0 ? [] : [t(`overview:sentence.${whereUnreachable(summary)}`, { count: unreachable, server })]),
    ...(leaderless === 0 ? [] : [t('overview:sentence.leaderless', { count: leaderless })]),
  ];
}

/**
 * A server never holds two replicas of a stream. So if only one server is not responding, a stream with all replicas
 * there has just one.
 */
function whereUnreachable({ unreachable, stranded, unresponsive }: Summary): 'onlyThere' | 'allThere' | 'gone' {
  if (stranded < unreachable || unresponsive.length === 0) return 'gone';
  return unresponsive.length === 1 ? 'onlyThere' : 'allThere';
}

function waiting(t: Translate, { electing }: Summary): readonly string[] {
  return electing === 0 ? [] : [t('overview:sentence.electing', { count: electing })];
}

function metaGroups(
  t: Translate,
  { metas }: OverviewHeadlineInput,
  kinds: readonly Leadership['kind'][],
): readonly string[] {
  return metas.flatMap(({ domain, leadership: { kind }, quorum: { have, need, of } }) => {
    if (kind === 'led' || !kinds.includes(kind)) return [];
    const group = metas.length === 1 ? 'only' : domain === '' ? 'plain' : 'domain';
    return [t(`overview:sentence.meta.${group}.${kind}`, { domain: literal(domain), have: have ?? 0, need, of })];
  });
}

function beingRead(t: Translate, { reading, readingConsumers }: Summary): readonly string[] {
  const shareOf = ({ read, of }: LoadProgress) => ({ share: formatShare(of === null ? null : read / of) });
  if (reading?.of === null) return [t('overview:sentence.readingUncounted')];
  if (reading !== null) return [t('overview:sentence.reading', shareOf(reading))];
  return readingConsumers === null ? [] : [t('overview:sentence.readingConsumers', shareOf(readingConsumers))];
}

/** What the next failure would cost the streams. The page of failure impact has the details. */
export function streamRisks(t: Translate, summary: Summary): readonly string[] {
  const { streams, unseenAccounts, single, replicated, surviveOne } = summary;
  if (streams === 0) return [t(unseenAccounts.length > 0 ? 'overview:sentence.noneKnown' : 'overview:sentence.none')];
  const r1Streams = single.reduce((sum, entry) => sum + entry.streams, 0);
  const tolerant = t(`overview:sentence.survive.${isAnyLost(summary) ? 'further' : 'first'}`, { count: replicated });
  return [
    ...(replicated > 0 && surviveOne === replicated ? [tolerant] : nextLoss(t, summary)),
    ...(r1Streams === 0 ? [] : [t('overview:sentence.single', { count: r1Streams })]),
  ];
}

function nextLoss(t: Translate, { nextLoss: losses, ...summary }: Summary): readonly string[] {
  const [worst] = losses;
  if (worst === undefined) return [];
  const also = isAnyLost(summary);
  if (losses.every(({ stops }) => stops === worst.stops)) {
    const names = losses.map(({ server }) => server);
    const servers = listed(names, 'or');
    return [t(also ? 'overview:sentence.nextLossAlso' : 'overview:sentence.nextLoss', { count: worst.stops, servers })];
  }
  const servers = counted(
    t,
    losses.map(({ server, stops }) => [server, stops]),
  );
  return [t(also ? 'overview:sentence.nextLossesAlso' : 'overview:sentence.nextLosses', { servers })];
}

function metaNextLoss(t: Translate, { summary, metas }: OverviewHeadlineInput): readonly string[] {
  if (summary.metaNextLoss.length === 0) return [];
  const key = metas.length > 1 ? 'overview:sentence.metaNextOfSeveral' : 'overview:sentence.metaNext';
  return [t(key, { servers: listed(summary.metaNextLoss, 'or') })];
}

function notKnown(
  t: Translate,
  { unknownServers: unseen, unknown, listing, omittedConsumers }: Summary,
): readonly string[] {
  return [
    ...(omittedConsumers ? [t('model:omitted.title', { consumers: omittedConsumers })] : []),
    ...(listing?.silentConsumers ? [t('overview:sentence.silentConsumers', { count: listing.silentConsumers })] : []),
    ...(unseen.length === 0 ? [] : [t('overview:sentence.unheard', { servers: listed(unseen) })]),
    ...(unknown === 0 ? [] : [t('overview:sentence.unknown', { count: unknown })]),
  ];
}

function unseen(t: Translate, { summary, accounts }: OverviewHeadlineInput): readonly string[] {
  const unreported = accounts.find(({ isUnreported }) => isUnreported);
  if (unreported) return [t('overview:sentence.noAccount', { account: literal(unreported.name) })];
  if (summary.unseenAccounts.length === 0) return [];
  const names = summary.unseenAccounts.map((id) => accounts.find((account) => account.id === id)?.name ?? id);
  const key =
    summary.unresponsive.length + summary.unnamedPeers.length > 0
      ? 'overview:sentence.unseen'
      : 'overview:sentence.unsure';
  return [t(key, { accounts: listed(names) })];
}

/** Maximum names that fit in a sentence. */
const maxNamesShown = 5;

/** Formats names as `n1, n2 and n3`. */
function listed(names: readonly string[], kind: ListKind = 'and'): string {
  return abridged(names.map(literal), kind);
}

/** Formats per-server counts as `3 on n1, 5 on n4`. */
function counted(t: Translate, entries: readonly (readonly [string, number])[]): string {
  return abridged(
    entries.map(([server, count]) => t('overview:sentence.onServer', { server: literal(server), streams: count })),
    'comma',
  );
}

/** A long list ends with the number of items left out: `a, b, c and d (+2)`. */
function abridged(items: readonly string[], kind: ListKind): string {
  if (items.length <= maxNamesShown) return formatList(items, kind);
  const shown = items.slice(0, maxNamesShown - 1);
  return `${formatList(shown, kind)} (+${formatNumber(items.length - shown.length)})`;
}
