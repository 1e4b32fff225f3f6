import type { DurationMs, LocalMs } from '../../../base/time';
import { reportedConsumers, reportedStreams } from '../../assembly/reports';
import type { Stamp } from '../../facts/stamp';
import type { ClusterModel, ConsumerModel, StreamModel } from '../../model/cluster-model';
import type { FindingCode } from '../codes';
import { compareSeverity, type FindingSubject } from '../finding';
import type { FindingCandidate, FindingRule, RuleResult } from '../finding-rule';
import { latecomersFirst } from '../latecomers';
import type { RuleInput } from '../rule-input';
import { consumerSubject, streamSubject } from '../subjects';
import { Case, type Judge, type Row, type Verdict } from './case';
import { monitorSwitch } from './metadata';

/** An older report is no evidence. A hidden page, for example, does not poll streams. */
const staleAfter: DurationMs = 300_000;

/** More findings of one code in one account are taken to have one cause, and become one finding. */
const maxSingleFindings = 5;

type Visit<Of> = (row: Of, stream: StreamModel, stamp: Stamp | null) => void;

/** A row with a verdict, which may not have lasted yet. */
interface Suspect {
  readonly verdict: Verdict;
  readonly name: string;
  readonly subject: FindingSubject;
  readonly group: string;
  readonly since: LocalMs;
  readonly isRaised: boolean;
  readonly isKnown: boolean;
}

/** Judges each stream that has a leader. Its finding has the id `<rule>:<key>`. */
export function eachStream<Kept>(rule: string, judge: Judge<StreamModel, Kept>): FindingRule {
  return rowRule(rule, judge, (model, visit) => {
    for (const [stream, stamp] of reportedStreams(model)) visit(stream, stream, stamp);
  });
}

/** Judges each consumer that has a leader, as has its stream. Its finding has the id `<rule>:<key>`. */
export function eachConsumer<Kept>(rule: string, judge: Judge<ConsumerModel, Kept>): FindingRule {
  return rowRule(rule, judge, (model, visit) => {
    for (const [consumer, stream, stamp] of reportedConsumers(model)) visit(consumer, stream, stamp);
  });
}

/** The id of the one finding for many rows of an account. */
export function groupId(code: FindingCode, { domain, account }: StreamModel): string {
  return `${code}:many:${domain}:${account}`;
}

export function subjectOf(model: ClusterModel, row: Row): FindingSubject {
  return 'stream' in row ? consumerSubject(model, row) : streamSubject(row);
}

function rowRule<Of extends Row, Kept>(
  rule: string,
  judge: Judge<Of, Kept>,
  forEach: (model: ClusterModel, visit: Visit<Of>) => void,
): FindingRule {
  let memory = new Map<string, Kept>();
  let suspects = new Map<string, Suspect>();
  return (input) => {
    const { model } = input;
    const [earlier, known] = [memory, suspects];
    [memory, suspects] = [new Map<string, Kept>(), new Map<string, Suspect>()];
    forEach(model, (row, stream, stamp) => {
      const before = known.get(row.key);
      const one = isJudgeable(model, row, stream, stamp) ? new Case<Of, Kept>(input, row, stream, stamp) : null;
      if (one !== null) {
        one.raised = before?.isRaised === true ? before.verdict.code : null;
        one.earlier = earlier.get(row.key);
      }
      const verdict = one === null ? 'unknown' : judge(one);
      // Time without evidence does not count toward a finding, and does not end one.
      const isHeld = verdict === 'unknown' && before?.isRaised === true;
      const kept = one?.kept ?? (isHeld ? earlier.get(row.key) : undefined);
      if (kept !== undefined) memory.set(row.key, kept);
      if (isHeld) suspects.set(row.key, { ...before, isKnown: false });
      if (one === null || verdict === null || verdict === 'unknown') return;
      if (monitorSwitch('enabled', row.config, stream.config) !== false)
        suspects.set(row.key, suspectOf(one, verdict, before));
    });
    return resultsOf(rule, suspects, input);
  };
}

function isJudgeable({ now }: ClusterModel, row: Row, stream: StreamModel, stamp: Stamp | null): stamp is Stamp {
  if (stamp === null || now - stamp.at > staleAfter || row.config === null || stream.config === null) return false;
  return row.group.leadership.kind === 'led' && stream.group.leadership.kind === 'led';
}

function suspectOf(one: Case<Row, unknown>, verdict: Verdict, before: Suspect | undefined): Suspect {
  const { model, row, stream, stamp, raised } = one;
  const since = before && (raised !== null || before.verdict.code === verdict.code) ? before.since : stamp.at;
  return {
    verdict,
    name: row.name,
    subject: before?.subject ?? subjectOf(model, row),
    group: groupId(verdict.code, stream),
    since,
    isRaised: raised !== null || stamp.at - since >= (verdict.holdFor ?? 0),
    isKnown: true,
  };
}

function resultsOf(rule: string, suspects: ReadonlyMap<string, Suspect>, { isRaised }: RuleInput): RuleResult[] {
  const groups = new Map<string, Map<string, Suspect>>();
  for (const [key, suspect] of suspects) {
    if (!suspect.isRaised) continue;
    const members = groups.get(suspect.group) ?? new Map<string, Suspect>();
    groups.set(suspect.group, members.set(`${rule}:${key}`, suspect));
  }
  return [...groups].flatMap(([group, members]) => {
    const isAdvice = members.values().next().value?.verdict.severity === 'advice';
    if (members.size <= maxSingleFindings && !isAdvice && !isRaised(group))
      return [...members].flatMap(([id, one]) => resultOf(id, [one]));
    // Those that were raised before it became many have not ended.
    const open = [...members].filter(([id]) => isRaised(id));
    return [...resultOf(group, [...members.values()]), ...open.flatMap(([id, one]) => resultOf(id, [one], [group]))];
  });
}

/** Of the worst members, the oldest gives the start and the cause, and the latest to join gives the evidence. */
function resultOf(id: string, members: Suspect[], causes: readonly string[] = []): RuleResult[] {
  const worstFirst = (a: Suspect, b: Suspect) => compareSeverity(a.verdict.severity, b.verdict.severity);
  const [oldest, ...younger] = members.sort((a, b) => worstFirst(a, b) || a.since - b.since);
  if (oldest === undefined || !members.some(({ isKnown }) => isKnown)) return [{ kind: 'unknown', id }];
  const [first = oldest, ...others] = latecomersFirst([oldest, ...younger], (one) => one.since).toSorted(worstFirst);
  const { code, severity, values } = first.verdict;
  const { causedBy = [], since = oldest.since } = oldest.verdict;
  const candidate: FindingCandidate = {
    id,
    code,
    severity,
    subjects: [first.subject, ...others.map(({ subject }) => subject)],
    values: { ...values, name: first.name },
    members: [first, ...others].map((one) => ({
      severity: one.verdict.severity,
      values: { ...one.verdict.values, name: one.name },
      since: one.since,
    })),
    causedBy: [...causes, ...causedBy],
    since,
    raiseAfter: 1,
  };
  return [{ kind: 'bad', candidate }];
}
