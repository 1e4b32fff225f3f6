import { describe, expect, it } from 'vitest';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Severity } from '#domain/cluster/diagnosis/finding.ts';
import type { RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { createRules } from '#domain/cluster/diagnosis/rules.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { TestCluster } from './builders.ts';
import { englishTranslator } from './messages.ts';
import { Replay } from './replay.ts';
import { statedTime } from './stated-times.ts';

/** One poll, and what the rules know beside the model at that time. */
export interface PolledMoment {
  readonly observations: readonly Observation[];
  readonly sources?: Partial<RuleSources>;
}

/** A state of the cluster. `ms`: the time of the poll. `elapsed`: since this state began. */
export type ClusterState = TestCluster | ((ms: number, elapsed: number) => TestCluster | PolledMoment);

export interface RuleCase {
  readonly code: FindingCode;
  readonly severity: Severity;
  /** Tells several cases of one code apart. */
  readonly when?: string;
  /** Title and evidence in English, joined by ` | `. */
  readonly says: string | RegExp;
  readonly good: ClusterState;
  readonly bad: ClusterState;
  /** Follows `bad`. Default: `good`. */
  readonly repaired?: ClusterState;
  /** The evidence cannot be had, usually because a server is not responding. */
  readonly unknown: ClusterState;
  /** States that resemble `bad` and must raise nothing, by description. */
  readonly harmless?: Readonly<Record<string, ClusterState>>;
  /** In ms. Default: a minute. */
  readonly clearsWithin?: number;
}

/** Polls every 2 s on a running clock. */
export class Watch {
  readonly replay: Replay;
  ms = 0;

  constructor(rules = createRules) {
    this.replay = new Replay(undefined, rules());
  }

  /** Keeps a state for `duration` ms, or until `stop` says so. */
  keep(state: ClusterState, duration: number, stop = () => false): this {
    for (let elapsed = 0; elapsed < duration && !stop(); elapsed += 2000) {
      const now = state instanceof TestCluster ? state : state(this.ms, elapsed);
      const { observations, sources = {} } = now instanceof TestCluster ? { observations: now.nextPoll(this.ms) } : now;
      this.replay.sources = sources;
      this.replay.then(this.ms + 100, observations);
      this.ms += 2000;
    }
    return this;
  }

  find(code: FindingCode) {
    return [...this.replay.findings, ...this.replay.advice].find((finding) => finding.code === code);
  }
}

/**
 * Tests that each finding is raised within its stated time, holds, clears, and is left alone while unknown. Long periods
 * pass faster with the `rules` of one family.
 */
export function ruleTable(cases: readonly RuleCase[], rules = createRules): void {
  for (const { code, severity, when, says, good, bad, repaired = good, unknown, harmless = {}, ...rest } of cases) {
    const { clearsWithin = 60_000 } = rest;
    const isEverRaised = (state: ClusterState) => {
      const watch = new Watch(rules).keep(good, 20_000);
      return watch.keep(state, statedTime(code) + 20_000, () => watch.find(code) !== undefined).find(code);
    };

    describe(when === undefined ? code : `${code}, ${when}`, () => {
      it('is raised within the stated time, with complete texts, and clears after the repair', async () => {
        const watch = new Watch(rules).keep(good, 20_000);
        expect(watch.find(code)).toBeUndefined();
        watch.keep(bad, statedTime(code), () => watch.find(code)?.severity === severity);
        const finding = watch.find(code);
        expect(finding).toMatchObject({ severity, phase: 'open' });
        const text = describeFinding(await englishTranslator(), finding!);
        expect(`${text.title} | ${text.evidence}`).toEqual(
          typeof says === 'string' ? says : expect.stringMatching(says),
        );
        for (const part of Object.values(text).flat()) expect(part).not.toMatch(/^$|\{\{|undefined|NaN|^\w+\.\w+$/);
        expect(watch.keep(repaired, clearsWithin, () => !watch.find(code)).find(code)).toBeUndefined();
      });

      it('holds with the same id and start, and is not cleared while unknown', () => {
        const watch = new Watch(rules).keep(good, 20_000);
        let first: object | undefined;
        watch.keep(bad, statedTime(code) + 60_000, () => {
          const finding = watch.find(code);
          first ??= finding && { id: finding.id, firstSeen: finding.firstSeen, phase: 'open' };
          if (first) expect(finding).toMatchObject(first);
          return false;
        });
        expect(first).toBeDefined();
        expect(watch.keep(unknown, clearsWithin).find(code)).toMatchObject({ phase: 'open' });
      });

      it('is not raised while unknown', () => expect(isEverRaised(unknown)).toBeUndefined());

      for (const [what, state] of Object.entries(harmless))
        it(`is not raised by ${what}`, () => expect(isEverRaised(state)).toBeUndefined());
    });
  }
}
