import { oncePer } from '#lib/once-per.ts';
import { sameItems } from '#domain/base/equality.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import { historyLength } from '#domain/cluster/model/history-query.ts';
import { isLossCode } from '#domain/cluster/losses/loss.ts';
import type { FindingCode } from './codes.ts';
import { compareSeverity, type Finding, type FindingSubject } from './finding.ts';
import { subjectKey } from './subjects.ts';
import { ofOutages } from './outage-times.ts';

/** The time for which one subject had one finding. */
export interface FindingSpell extends Pick<Finding, 'code' | 'severity'> {
  readonly subject: FindingSubject;
  /** Only those that the title needs. */
  readonly values: Finding['values'];
  readonly from: LocalMs;
  /** `null`: it lasts. */
  readonly to: LocalMs | null;
  /** Conclave stopped at `to`, and so did not see it end. */
  readonly isCutShort?: true;
}

export const maxSpells = 10_000;

/** The replicas of a server that is back are out of contact for a moment, which is part of its outage (ms). */
const timeToRejoin: DurationMs = 60_000;

/** The values that titles name, or that choose between two titles. */
export const titleValues: readonly string[] = [
  'left',
  'share',
  'operator',
  'user',
  'leader',
  'leaders',
  'followers',
  'peer',
  'routes',
  'links',
  'cluster',
  'leafs',
  'server',
  'servers',
  'isRejecting',
  'lost',
];

/** The values of a loss are sums over several accounts, which a tenant must not get. Its title needs none. */
const titleValuesOf = oncePer(({ code, values }: Finding) =>
  isLossCode(code) ? {} : Object.fromEntries(Object.entries(values).filter(([name]) => titleValues.includes(name))),
);

export function spellKey({ code, subject }: Pick<FindingSpell, 'code' | 'subject'>): string {
  return `${code} ${subjectKey(subject)}`;
}

interface OpenSpell {
  readonly spell: FindingSpell;
  lastSeen: LocalMs;
}

/** The problems that the rules have found, by subject. Advice and what is intended are none. */
export class FindingLog {
  /** Keeps its identity until a spell begins, worsens or ends. */
  spells: readonly FindingSpell[] = [];
  #ended: readonly FindingSpell[] = [];
  #problems: readonly Finding[] = [];
  #open = new Map<string, OpenSpell>();
  /** What an earlier run left open, while its findings are checked again. */
  readonly #awaited = new Map<string, OpenSpell>();
  /** The latest findings by id, with when each was last one of an outage. */
  #raised = new Map<string, number>();

  observe(findings: readonly Finding[], allSubjects: (id: string) => readonly FindingSubject[] | null): void {
    const raised = new Map(
      findings.map(({ id, code, lastSeen }) => [
        id,
        ofOutages.includes(code) ? lastSeen : (this.#raised.get(id) ?? -Infinity),
      ]),
    );
    const isOfOutage = ({ id, code, lastSeen }: Finding) =>
      ofOutages.includes(code) || (code === 'replicaDetached' && lastSeen - (raised.get(id) ?? 0) < timeToRejoin);
    const problems = findings.filter((one) => one.severity !== 'advice' && !one.intent && !isOfOutage(one));
    // Most rules run less often than this is called, and a finding may have thousands of subjects.
    if (this.#awaited.size > 0 || !sameItems(problems, this.#problems)) this.#advance(problems, allSubjects);
    this.#problems = problems;
    this.#raised = raised;
  }

  #advance(problems: readonly Finding[], allSubjects: (id: string) => readonly FindingSubject[] | null): void {
    const open = new Map<string, OpenSpell>();
    const awaited = this.#awaited.size;
    for (const finding of problems.filter(({ isUnchecked }) => !isUnchecked))
      for (const subject of (allSubjects(finding.id) ?? []).slice(0, maxSpells)) {
        // The cluster and a meta group can have several findings of one code.
        const key = `${finding.code} ${subject.kind === 'cluster' || subject.kind === 'meta' ? finding.id : subjectKey(subject)}`;
        const earlier = awaited > 0 ? this.#takeAwaited(spellKey({ code: finding.code, subject })) : undefined;
        open.set(key, this.#continued(earlier ?? open.get(key) ?? this.#open.get(key), finding, subject));
      }
    const unchecked = new Set(problems.flatMap(({ code, isUnchecked }) => (isUnchecked ? code : [])));
    const unseen = [...this.#awaited].flatMap(([key, { spell, lastSeen }]) =>
      !unchecked.has(spell.code) && this.#awaited.delete(key) ? cutShort(spell, lastSeen) : [],
    );
    const ended = [...this.#open].flatMap(([key, { spell, lastSeen }]) =>
      open.has(key) ? [] : { ...spell, to: lastSeen },
    );
    const hasChanged = ended.length + unseen.length > 0 || [...open].some(([key, one]) => this.#open.get(key) !== one);
    this.#open = open;
    if (hasChanged) this.#list([...this.#ended, ...unseen, ...ended]);
  }

  /** Puts the spells of a run that watched until `lastSeen` before this run's. Those of `unchecked` findings stay open. */
  restore(earlier: readonly FindingSpell[], lastSeen: LocalMs, unchecked: readonly Finding[] = []): void {
    const codes = new Set(unchecked.map(({ code }) => code));
    const closed = earlier.flatMap((spell) => {
      if (spell.to !== null) return spell;
      if (!codes.has(spell.code) || this.#awaited.has(spellKey(spell))) return cutShort(spell, lastSeen);
      this.#awaited.set(spellKey(spell), { spell, lastSeen });
      return [];
    });
    this.#list([...closed, ...this.#ended]);
  }

  #takeAwaited(key: string): OpenSpell | undefined {
    const awaited = this.#awaited.get(key);
    this.#awaited.delete(key);
    return awaited;
  }

  #continued(known: OpenSpell | undefined, finding: Finding, subject: FindingSubject): OpenSpell {
    const { id, code, severity, firstSeen, lastSeen } = finding;
    if (known && compareSeverity(severity, known.spell.severity) >= 0) return Object.assign(known, { lastSeen });
    const from = known?.spell.from ?? (this.#raised.has(id) ? lastSeen : firstSeen);
    return { spell: { code, severity, subject, values: titleValuesOf(finding), from, to: null }, lastSeen };
  }

  #list(ended: readonly FindingSpell[]): void {
    const oldest = (ended.at(-1)?.to ?? 0) - historyLength;
    this.#ended = withinRoom(ended.filter(({ to }) => (to ?? 0) >= oldest));
    this.spells = [...this.#ended, ...[...this.#awaited.values(), ...this.#open.values()].map(({ spell }) => spell)];
  }
}

export function cutShort(spell: FindingSpell, lastSeen: LocalMs): FindingSpell {
  return { ...spell, to: lastSeen > spell.from ? lastSeen : spell.from, isCutShort: true };
}

/** Drops the oldest of the most frequent codes, so that one failure of thousands displaces no other. */
function withinRoom(spells: readonly FindingSpell[]): readonly FindingSpell[] {
  if (spells.length <= maxSpells) return spells;
  const counts = new Map<FindingCode, number>();
  const ranked = spells.toReversed().map((spell) => {
    const rank = (counts.get(spell.code) ?? 0) + 1;
    counts.set(spell.code, rank);
    return { spell, rank };
  });
  const kept = new Set(
    ranked
      .sort((a, b) => a.rank - b.rank)
      .slice(0, maxSpells)
      .map(({ spell }) => spell),
  );
  return spells.filter((spell) => kept.has(spell));
}
