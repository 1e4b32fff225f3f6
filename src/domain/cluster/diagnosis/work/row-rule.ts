import { groupedOnce } from '#lib/grouped-once.ts';
import { sameItems } from '#domain/base/equality.ts';
import { consumerPlace, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { reportedStreams } from '#domain/cluster/assembly/reports.ts';
import type { Stamp } from '#domain/cluster/facts/stamp.ts';
import type { ClusterModel, ConsumerModel, ConsumerSet, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { maxAgeOf } from '#domain/cluster/model/poll-age.ts';
import { fewConsumers } from '#domain/cluster/model/stream-consumers.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import { compareSeverity, type FindingSubject } from '#domain/cluster/diagnosis/finding.ts';
import type { FindingCandidate, FindingRule, RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { latecomersFirst } from '#domain/cluster/diagnosis/latecomers.ts';
import type { FailureAdvisory, RuleInput } from '#domain/cluster/diagnosis/rule-input.ts';
import { consumerSubject, streamSubject } from '#domain/cluster/diagnosis/subjects.ts';
import { Case, type Judge, type Row, type Verdict } from './case.ts';
import { isMonitored } from './metadata.ts';

/** An older report is no evidence. A hidden page, for example, does not poll streams. */
const staleAfter: DurationMs = 300_000;

/** More findings of one code in one account are taken to have one cause, and become one finding. */
const maxSingleFindings = 5;

/** What a judge makes of many unchanged consumers changes only as findings expire, so it looks this rarely. */
const secondLook: DurationMs = 60_000;

/** A row with a verdict, which may not have lasted yet. */
interface Suspect {
  readonly verdict: Verdict;
  readonly key: string;
  readonly name: string;
  readonly subject: FindingSubject;
  readonly group: string;
  readonly since: LocalMs;
  readonly isRaised: boolean;
  readonly isKnown: boolean;
}

/** Judges each stream that has a leader. Its finding has the id `<rule>:<key>`. */
export function eachStream<Kept>(rule: string, judge: Judge<StreamModel, Kept>): FindingRule {
  let last: Judgements<StreamModel, Kept> | undefined;
  return (input) => {
    const all = new Judgements(judge);
    for (const [stream, stamp] of reportedStreams(input.model)) all.add(input, stream, stream, stamp, last);
    last = all;
    return resultsOf(rule, [all], input);
  };
}

interface JudgedStream<Kept> {
  readonly judgements: Judgements<ConsumerModel, Kept>;
  readonly inputs: readonly unknown[];
  readonly at: LocalMs;
}

/** Judges each consumer that has a leader, as has its stream. Its finding has the id `<rule>:<key>`. */
export function eachConsumer<Kept>(rule: string, judge: Judge<ConsumerModel, Kept>): FindingRule {
  let last = { few: new Judgements(judge), crowded: new Map<StreamKey, JudgedStream<Kept>>() };
  return (input) => {
    const { model } = input;
    const next = { few: new Judgements(judge), crowded: new Map<StreamKey, JudgedStream<Kept>>() };
    for (const [key, own] of model.consumersByStream) {
      const [stream, known] = [model.streams.get(key), last.crowded.get(key)];
      if (stream === undefined) continue;
      const inputs = own.rows.length > fewConsumers ? inputsOf(input, stream, own) : null;
      if (inputs && known && sameItems(known.inputs, inputs) && Math.abs(model.now - known.at) < secondLook) {
        next.crowded.set(key, known);
        continue;
      }
      const [judgements, before] = [inputs ? new Judgements(judge) : next.few, known?.judgements ?? last.few];
      own.rows.forEach((row, index) => judgements.add(input, row, stream, own.sources[index]?.stamp ?? null, before));
      if (inputs) next.crowded.set(key, { judgements, inputs, at: model.now });
    }
    last = next;
    return resultsOf(rule, [next.few, ...[...next.crowded.values()].map(({ judgements }) => judgements)], input);
  };
}

const failuresOf = groupedOnce(
  (all: readonly FailureAdvisory[]) => all,
  ({ consumer }) => consumerPlace(consumer).stream,
);

function inputsOf(
  { balances, behind, failedMessages }: RuleInput,
  { key, config, group }: StreamModel,
  own: ConsumerSet,
) {
  return [
    own,
    config,
    group.leadership.kind,
    balances.revisionOf(key),
    behind?.revisionOf(key),
    failuresOf(failedMessages, key).at(-1),
  ];
}

/** The id of the one finding for many rows of an account. */
export function groupId(code: FindingCode, { domain, account }: StreamModel): string {
  return `${code}:many:${domain}:${account}`;
}

export function subjectOf(model: ClusterModel, row: Row): FindingSubject {
  return 'stream' in row ? consumerSubject(model, row) : streamSubject(row);
}

/** What a judge has made of some rows in one run. */
class Judgements<Of extends Row, Kept> {
  readonly suspects = new Map<string, Suspect>();
  readonly #memory = new Map<string, Kept>();

  constructor(private readonly judge: Judge<Of, Kept>) {}

  add(input: RuleInput, row: Of, stream: StreamModel, stamp: Stamp | null, last: this | undefined): void {
    const before = last?.suspects.get(row.key);
    const earlier = last && last.#memory.get(row.key);
    const one = isJudgeable(input.model, row, stream, stamp) ? new Case<Of, Kept>(input, row, stream, stamp) : null;
    if (one !== null) {
      one.raised = before?.isRaised === true ? before.verdict.code : null;
      one.earlier = earlier;
    }
    const verdict = one === null ? 'unknown' : this.judge(one);
    // Time without evidence does not count toward a finding, and does not end one.
    const isHeld = verdict === 'unknown' && before?.isRaised === true;
    const kept = one?.kept ?? (isHeld ? earlier : undefined);
    if (kept !== undefined) this.#memory.set(row.key, kept);
    if (isHeld) this.suspects.set(row.key, { ...before, isKnown: false });
    if (one === null || verdict === null || verdict === 'unknown') return;
    if (!isMonitored(row.config, stream.config)) return;
    input.onVerdict?.(verdict, row.name);
    this.suspects.set(row.key, suspectOf(one, verdict, before));
  }
}

function isJudgeable(
  { now, periods }: ClusterModel,
  row: Row,
  stream: StreamModel,
  stamp: Stamp | null,
): stamp is Stamp {
  if (stamp === null || row.config === null || stream.config === null) return false;
  if (now - stamp.at > Math.max(staleAfter, maxAgeOf(row === stream ? periods.streams : periods.consumers)))
    return false;
  return row.group.leadership.kind === 'led' && stream.group.leadership.kind === 'led';
}

function suspectOf(one: Case<Row, unknown>, verdict: Verdict, before: Suspect | undefined): Suspect {
  const { model, row, stream, stamp, raised } = one;
  const earlier = raised === null ? one.sources.earlierSpell?.(verdict.code, row.key) : undefined;
  const isSame = before && (raised !== null || before.verdict.code === verdict.code);
  const since = earlier?.from ?? (isSame ? before.since : stamp.at);
  return {
    verdict,
    key: row.key,
    name: row.name,
    subject: before?.subject ?? subjectOf(model, row),
    group: groupId(verdict.code, stream),
    since,
    isRaised: raised !== null || earlier !== undefined || stamp.at - since >= (verdict.holdFor ?? 0),
    isKnown: true,
  };
}

function resultsOf(
  rule: string,
  judged: readonly Pick<Judgements<Row, never>, 'suspects'>[],
  { isRaised }: RuleInput,
): RuleResult[] {
  const groups = new Map<string, Suspect[]>();
  for (const { suspects } of judged)
    for (const one of suspects.values())
      if (one.isRaised && groups.get(one.group)?.push(one) === undefined) groups.set(one.group, [one]);
  const idOf = ({ key }: Suspect) => `${rule}:${key}`;
  return [...groups].flatMap(([group, members]) => {
    const isAdvice = members[0]?.verdict.severity === 'advice';
    if (members.length <= maxSingleFindings && !isAdvice && !isRaised(group))
      return members.flatMap((one) => resultOf(idOf(one), [one]));
    // Those that were raised before it became many have not ended.
    const open = members.filter((one) => isRaised(idOf(one)));
    return [...resultOf(group, members), ...open.flatMap((one) => resultOf(idOf(one), [one], [group]))];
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
      values: { name: one.name, ...one.verdict.values },
      since: one.since,
    })),
    causedBy: [...causes, ...causedBy],
    since,
    raiseAfter: 1,
  };
  return [{ kind: 'bad', candidate }];
}
