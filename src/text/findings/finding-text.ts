import { accountCodes } from '#domain/cluster/diagnosis/accounts/codes.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { conclaveCodes } from '#domain/cluster/diagnosis/conclave/codes.ts';
import { expectedCodes } from '#domain/cluster/diagnosis/expected/codes.ts';
import type { Finding, FindingValue } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingIntent } from '#domain/cluster/diagnosis/intent.ts';
import { metaCodes } from '#domain/cluster/diagnosis/meta/codes.ts';
import { replicaCodes } from '#domain/cluster/diagnosis/replicas/codes.ts';
import { serverCodes } from '#domain/cluster/diagnosis/servers/codes.ts';
import { isLossCode } from '#domain/cluster/losses/loss.ts';
import { formatBytes, formatDuration, formatShare, unknownText } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatList, formatMoment, withLabel } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import type { MessageKey, Translate } from '#text/translator.ts';
import type { StepAid } from './guides/guide.ts';
import { guides } from './guides/guides.ts';

/** The texts of a finding. */
export interface FindingText {
  /** What is wrong, and where. */
  readonly title: string;
  readonly evidence: string;
  /** What is at risk. */
  readonly risk: string;
  /** What to do, in order. The first step is safe in any case. */
  readonly steps: readonly string[];
  /** What not to do. */
  readonly avoid: string;
}

/**
 * Builds a finding's texts. Each may use the finding's values and `subject`, which is a name such as `APP / ORDERS` or
 * a number such as `3 streams`. The number of subjects selects the plural form.
 */
export function describeFinding(t: Translate, finding: Finding): FindingText {
  const text = (part: keyof FindingText) => textOf(t, finding, part);
  return {
    title: text('title'),
    evidence: text('evidence'),
    risk: text('risk'),
    steps: guideSteps(t, finding).map((step) => step.text),
    avoid: text('avoid'),
  };
}

/** A title that gives the news first, however long the name is. */
export interface FindingHeadline {
  /** "A consumer is stalled". */
  readonly problem: string;
  /** What it is about, as reported. `null` if the problem says all. */
  readonly name: string | null;
  /** Both in one line. */
  readonly text: string;
}

type Described = Pick<Finding, 'code' | 'subjects' | 'count' | 'values'>;

export function findingHeadline(t: Translate, finding: Described): FindingHeadline {
  const title = textOf(t, finding, 'title');
  const [{ kind, name }] = finding.subjects;
  const isOfOne = finding.count === 1 && kind !== 'meta' && kind !== 'cluster' && finding.code !== 'duplicateName';
  const problem = isOfOne ? textOf(t, finding, 'title', t(`incidents:any.${kind}`)) : title;
  if (problem === title) return { problem, name: null, text: title };
  return { problem: asSentence(problem), name, text: withLabel(asSentence(problem), literal(name)) };
}

/** What a title says after the name: "is stalled". One that does not begin with its subject is given whole. */
export function findingPredicate(t: Translate, finding: Described): string {
  const gap = '\uE000';
  const title = textOf(t, finding, 'title', gap);
  const start = [gap, t('incidents:theMetaGroup')].find((subject) => title.startsWith(subject));
  return start === undefined ? findingHeadline(t, finding).problem : title.slice(start.length).trim();
}

/** The title with another name for its subject: "packing is stalled". */
export function findingTitle(t: Translate, finding: Described, name: string): string {
  return textOf(t, finding, 'title', fullName(name));
}

export function intentTitle(t: Translate, { code, name }: Pick<FindingIntent, 'code' | 'name'>): string {
  const subject = fullName(name);
  const TheAccount = asSentence(t('incidents:theAccount', { subject }));
  return t(messageOf({ code, values: {} }, 'title'), { subject, TheAccount, count: 1 });
}

export interface GuideStep {
  readonly text: string;
  readonly aids: readonly StepAid[];
}

/** The steps that apply to this finding. */
export function guideSteps(t: Translate, finding: Finding): readonly GuideStep[] {
  const guide = guides[finding.code]?.(finding) ?? [];
  return textOf(t, finding, 'steps')
    .split('\n')
    .flatMap((text, index) => (guide[index] === null ? [] : { text, aids: guide[index] ?? [] }));
}

function textOf(t: Translate, finding: Described, part: keyof FindingText, noun?: string): string {
  const { count } = finding;
  const subject = noun ?? subjectText(t, finding);
  const theAccount = noun ?? t('incidents:theAccount', { subject });
  const formatted = Object.entries(finding.values).map(([name, value]) => [name, formatValue(value)] as const);
  const subjects = { subject, theAccount, TheAccount: asSentence(theAccount) };
  return t(messageOf(finding, part), { ...Object.fromEntries(formatted), ...subjects, count });
}

/** These share their title and their steps. */
const knownFaultCodes = [
  'versionLosesAssets',
  'versionLosesMessages',
  'versionSkipsMessages',
  'versionPurgesStream',
  'versionDiverges',
] as const;

function messageOf({ code, values }: Pick<Finding, 'code' | 'values'>, part: keyof FindingText): MessageKey {
  const variant = part === 'evidence' ? specialEvidence({ code, values }) : null;
  if (variant !== null) return variant;
  if ((code === 'storageFull' || code === 'memoryStoreFull') && 'isRejecting' in values && part === 'title')
    return `findings-servers:${code}.rejecting`;
  if (isLossCode(code) && 'storage' in values && part !== 'title') return `findings-replicas:inMemory.${part}`;
  if (isIn(knownFaultCodes, code))
    return part === 'title' || part === 'steps'
      ? `findings-servers:knownFault.${part}`
      : `findings-servers:${code}.${part}`;
  if (isIn(serverCodes, code)) return `findings-servers:${code}.${part}`;
  if (isIn(expectedCodes, code)) return `findings-expected:${code}.${part}`;
  if (isIn(metaCodes, code)) return `findings-meta:${code}.${part}`;
  if (isIn(replicaCodes, code)) return `findings-replicas:${code}.${part}`;
  if (isIn(conclaveCodes, code)) return `findings-conclave:${code}.${part}`;
  if (isIn(accountCodes, code)) return `findings-accounts:${code}.${part}`;
  if ('lost' in values && code !== 'consumerMissed') return `findings-work:provenLoss.${part}`;
  return `findings-work:${code}.${part}`;
}

/** For findings whose values allow a more exact sentence than their usual one. */
function specialEvidence({ code, values }: Pick<Finding, 'code' | 'values'>): MessageKey | null {
  if ('verifiedAt' in values) return 'verify:evidence';
  if (code === 'lostInMove' && 'consumers' in values)
    return `findings-replicas:lostInMove.${values['messages'] === 0 ? 'onlyConsumers' : 'consumers'}`;
  if (code === 'streamsVanished' && 'accounts' in values) return 'findings-replicas:streamsVanished.accountOff';
  if ((code === 'metaNoQuorum' || code === 'metaOneShort') && isEmptyList(values['servers']))
    return 'findings-meta:missingUnnamed';
  if (code === 'streamStalled' && 'waiting' in values)
    return `findings-work:streamStalled.${isEmptyList(values['waiting']) ? 'uncounted' : 'inContact'}`;
  if (code === 'streamOffline' && 'server' in values)
    return `findings-replicas:streamOffline.${'isReplicated' in values ? 'withoutCluster' : 'unrecovered'}`;
  if (code === 'consumerRedelivering' && 'deliveries' in values) return 'findings-work:consumerRedelivering.counted';
  if (code === 'upstreamMissing' && 'domain' in values) return 'findings-work:upstreamMissing.elsewhere';
  if (code === 'upstreamDropsSoon' && !('left' in values)) return 'findings-work:upstreamDropsSoon.overdue';
  if (code === 'replicasRemoved' && !('client' in values)) return 'findings-work:replicasRemoved.polled';
  if ((code === 'pollsSlowed' || code === 'pollsStored') && !('perMinute' in values))
    return 'findings-conclave:pollsStored.paused';
  return null;
}

function isEmptyList(value: FindingValue | undefined): boolean {
  return Array.isArray(value) && value.length === 0;
}

function isIn<Code extends FindingCode>(codes: readonly Code[], code: FindingCode): code is Code {
  return codes.some((one) => one === code);
}

export function subjectText(t: Translate, { subjects: [{ kind, name }], count }: Described): string {
  return count === 1 ? fullName(name) : t(`incidents:several.${kind}`, { count });
}

export function formatValue(value: FindingValue): string | number {
  if (typeof value === 'number') return value;
  if (typeof value === 'string') return fullName(value);
  if ('bytes' in value) return formatBytes(Math.round(value.bytes));
  if ('duration' in value) return formatDuration(value.duration);
  if ('share' in value) return formatShare(value.share);
  if ('time' in value) return formatMoment(value.time);
  if ('text' in value) return shorten(literal(value.text), 200);
  return value.length === 0 ? unknownText : shorten(formatList(value.map(literal), 'comma'), 400);
}

/** For a message whose placeholder took a common noun and not a name: a capital first, and no gaps within Chinese. */
function asSentence(text: string): string {
  return text.replace(/^./u, (first) => first.toUpperCase()).replace(/(?<=\p{sc=Han}) (?=\p{sc=Han})/gu, '');
}
