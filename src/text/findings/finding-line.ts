import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding, FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import { literal } from '#text/literal.ts';
import { formatList, formatNumber, joinFacts } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import { describeFinding, findingPredicate, findingTitle, formatValue, subjectText } from './finding-text.ts';

/** A finding as one line of a list: "packing", "is falling behind", "712 unprocessed", "APP / ORDERS". */
export interface FindingLine {
  /** As reported, without its account and its stream. */
  readonly name: string;
  readonly isServer?: boolean;
  readonly predicate: string;
  /** Empty if no figure is true of all its subjects. */
  readonly figure: string;
  readonly note: string;
}

/** The figures that a line can have, each with the values that it needs. The first that a finding has is shown. */
const figures = [
  ['lost', ['lost']],
  ['failed', ['failed']],
  ['left', ['left']],
  ['used', ['used', 'limit']],
  ['unprocessed', ['unprocessed']],
] as const;

const withoutQuorum: readonly FindingCode[] = ['streamNoQuorum', 'metaNoQuorum', 'metaOneShort'];
/** Their evidence would only repeat what the line of their cause says. */
const plain: readonly FindingCode[] = ['streamUnreachable', 'streamReduced', 'consumerUnavailable'];

/** Their trouble is not the backlog, so the evidence says more than its size. */
const repeating: readonly FindingCode[] = ['consumerRedelivering', 'ackFloorStuck'];

export function findingLine(t: Translate, finding: Finding): FindingLine {
  const { code, count, subjects } = finding;
  const [first] = subjects;
  const predicate = findingPredicate(t, finding);
  const figure = count === 1 ? figureOf(t, finding) : '';
  const isPlain = figure !== '' || plain.includes(code) || withoutQuorum.includes(code);
  const evidence = isPlain ? '' : describeFinding(t, finding).evidence;
  if (count > 1) {
    const names = subjects.map((subject) => literal(partsOf(subject).name));
    const listed = formatList(count > names.length ? [...names, '…'] : names, 'comma');
    return { name: subjectText(t, finding), predicate, figure, note: joinFacts([listed, evidence]) };
  }
  const { name, place } = partsOf(first);
  return {
    name: first.kind === 'meta' ? joinFacts([t('incidents:metaGroup'), name]) : name,
    isServer: first.kind === 'server',
    predicate,
    figure,
    note: joinFacts([evidence.includes(literal(place)) ? '' : literal(place), evidence]),
  };
}

/** A finding as a heading: "packing is falling behind", "712 unprocessed", "APP / ORDERS". */
export function findingHeading(t: Translate, finding: Finding) {
  const [first] = finding.subjects;
  const { name, place } = partsOf(first);
  const isOfOne = finding.count === 1;
  return {
    title: isOfOne && place !== '' ? findingTitle(t, finding, name) : describeFinding(t, finding).title,
    figure: isOfOne ? figureOf(t, finding) : '',
    place: isOfOne ? literal(place) : '',
  };
}

function partsOf({ kind, name }: FindingSubject): { readonly name: string; readonly place: string } {
  const steps = kind === 'stream' || kind === 'consumer' ? name.split(' / ') : [name];
  return { name: steps.at(-1) ?? name, place: steps.slice(0, -1).join(' / ') };
}

function figureOf(t: Translate, { code, values }: Finding): string {
  const shown = (name: string) => {
    const value = formatValue(values[name] ?? []);
    return typeof value === 'number' ? formatNumber(value) : value;
  };
  if (withoutQuorum.includes(code)) return t('incidents:figure.up', { have: shown('have'), of: shown('of') });
  // For a stream, `limit` is the name of a setting and `max` its value.
  const limit = 'max' in values ? 'max' : 'limit';
  const [kind] = figures.find(([, needs]) => needs.every((name) => name in values)) ?? [];
  if (kind === undefined || (kind === 'unprocessed' && (values[kind] === 0 || repeating.includes(code)))) return '';
  return kind === 'used'
    ? t('incidents:figure.used', { used: shown('used'), limit: shown(limit) })
    : t(`incidents:figure.${kind}`, { amount: shown(kind) });
}
