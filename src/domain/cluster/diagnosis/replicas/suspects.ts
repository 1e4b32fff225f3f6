import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { maxAgeOf } from '#domain/cluster/model/poll-age.ts';
import { maxEvidenceGap, type FindingCandidate, type RuleResult } from '#domain/cluster/diagnosis/finding-rule.ts';
import { latecomersFirst } from '#domain/cluster/diagnosis/latecomers.ts';

export type Some<Member> = readonly [Member, ...Member[]];

/** Something that looks wrong in this run of a rule. */
export interface Suspicion<Member> {
  /** Of the stream, consumer or replica. */
  readonly key: string;
  /** Of its finding, which it shares with all that have the same cause. */
  readonly id: string;
  readonly member: Member;
  /** It counts once a report received this long after the first suspicion still shows it. */
  readonly holdFor: DurationMs;
  readonly asOf: LocalMs | null;
  /** The time starts again when this changes. */
  readonly progress?: unknown;
}

interface Entry {
  readonly id: string;
  readonly since: LocalMs;
  /** Of its latest evidence. */
  readonly at: LocalMs;
  readonly progress: unknown;
  readonly isConfirmed: boolean;
}

interface Confirmed<Member> {
  readonly member: Member;
  readonly since: LocalMs;
}

/**
 * Times each suspect by itself and groups the confirmed ones into findings. Timing a whole group would raise it when
 * many streams each look wrong for a moment, one after the other.
 */
export class Suspects<Member> {
  #before = new Map<string, Entry>();
  #entries = new Map<string, Entry>();
  #groups = new Map<string, { since: LocalMs; readonly members: [Confirmed<Member>, ...Confirmed<Member>[]] }>();
  #unknown = new Set<string>();

  /** Whether it counted in the previous run. */
  isConfirmed(key: string): boolean {
    return this.#before.get(key)?.isConfirmed === true;
  }

  /** Returns whether it counts. */
  add(
    { now, periods }: Pick<ClusterModel, 'now' | 'periods'>,
    { key, id, member, holdFor, asOf, progress }: Suspicion<Member>,
  ): boolean {
    const known = this.#before.get(key);
    const at = asOf ?? now;
    const maxGap = Math.max(maxEvidenceGap, maxAgeOf(periods.consumers));
    const isContinued = known !== undefined && (known.isConfirmed || Math.abs(at - known.at) <= maxGap);
    const { since, isConfirmed: was } =
      isContinued && known.progress === progress ? known : { since: now, isConfirmed: false };
    const isConfirmed = was || holdFor === 0 || (asOf !== null && asOf - since >= holdFor);
    this.#entries.set(key, { id, since, at, progress, isConfirmed });
    if (!isConfirmed) return false;
    const group = this.#groups.get(id);
    if (group === undefined) this.#groups.set(id, { since, members: [{ member, since }] });
    else {
      group.members.push({ member, since });
      if (since < group.since) group.since = since;
    }
    return true;
  }

  /** It cannot be judged in this run. If it counted before, its finding does not clear. */
  keep(key: string): void {
    const known = this.#before.get(key);
    if (known?.isConfirmed !== true) return;
    this.#entries.set(key, known);
    this.#unknown.add(known.id);
  }

  /** Whatever was neither added nor kept is good. */
  endRun(): void {
    this.#before = this.#entries;
    this.#entries = new Map();
    this.#groups = new Map();
    this.#unknown = new Set();
  }

  /** Ends the run, with a finding for each group. */
  results(describe: (members: Some<Member>) => Omit<FindingCandidate, 'id'>): readonly RuleResult[] {
    const [groups, unknown] = [this.#groups, this.#unknown];
    this.endRun();
    return [
      ...[...groups].map<RuleResult>(([id, { since, members }]) => ({
        kind: 'bad',
        candidate: { id, since, ...describe(inOrder(members)) },
      })),
      ...[...unknown].filter((id) => !groups.has(id)).map<RuleResult>((id) => ({ kind: 'unknown', id })),
    ];
  }
}

function inOrder<Member>(members: Some<Confirmed<Member>>): Some<Member> {
  const [first, ...others] = latecomersFirst(members, ({ since }) => since);
  return [first.member, ...others.map(({ member }) => member)];
}
