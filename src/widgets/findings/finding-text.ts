import { accountCodes } from '../../domain/cluster/diagnosis/accounts/codes';
import type { FindingCode } from '../../domain/cluster/diagnosis/codes';
import { conclaveCodes } from '../../domain/cluster/diagnosis/conclave/codes';
import { expectedCodes } from '../../domain/cluster/diagnosis/expected/codes';
import type { Finding, FindingValue } from '../../domain/cluster/diagnosis/finding';
import { metaCodes } from '../../domain/cluster/diagnosis/meta/codes';
import { replicaCodes } from '../../domain/cluster/diagnosis/replicas/codes';
import { serverCodes } from '../../domain/cluster/diagnosis/servers/codes';
import { formatList, formatMoment } from '../../ui/locale';
import type { MessageKey, Translate } from '../../ui/translator';
import { formatBytes, formatDuration, formatShare, unknownText } from '../format';
import { literal, shorten } from '../literal';
import type { StepAid } from './guides/guide';
import { guides } from './guides/guides';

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

function textOf(t: Translate, finding: Finding, part: keyof FindingText): string {
  const { code, count } = finding;
  const formatted = Object.entries(finding.values).map(([name, value]) => [name, formatValue(value)] as const);
  return t(messageOf(code, part), { ...Object.fromEntries(formatted), subject: subjectText(t, finding), count });
}

function messageOf(code: FindingCode, part: keyof FindingText): MessageKey {
  if (isIn(serverCodes, code)) return `findings-servers:${code}.${part}`;
  if (isIn(expectedCodes, code)) return `findings-expected:${code}.${part}`;
  if (isIn(metaCodes, code)) return `findings-meta:${code}.${part}`;
  if (isIn(replicaCodes, code)) return `findings-replicas:${code}.${part}`;
  if (isIn(conclaveCodes, code)) return `findings-conclave:${code}.${part}`;
  if (isIn(accountCodes, code)) return `findings-accounts:${code}.${part}`;
  return `findings-work:${code}.${part}`;
}

function isIn<Code extends FindingCode>(codes: readonly Code[], code: FindingCode): code is Code {
  return codes.some((one) => one === code);
}

export function subjectText(t: Translate, { subjects: [{ kind, name }], count }: Finding): string {
  return count === 1 ? shorten(literal(name), 120) : t(`incidents:several.${kind}`, { count });
}

function formatValue(value: FindingValue): string | number {
  if (typeof value === 'number') return value;
  if (typeof value === 'string') return shorten(literal(value), 60);
  if ('bytes' in value) return formatBytes(Math.round(value.bytes));
  if ('duration' in value) return formatDuration(value.duration);
  if ('share' in value) return formatShare(value.share);
  if ('time' in value) return formatMoment(value.time);
  if ('text' in value) return shorten(literal(value.text), 200);
  return value.length === 0 ? unknownText : shorten(formatList(value.map(literal), 'comma'), 120);
}
