import type { Clock } from '../domain/base/clock';
import type { DurationMs } from '../domain/base/time';
import { Cadence, type AfterPoll } from './cadence';
import { configurationPeriod, periods, placementPeriod } from './periods';

export type Tier = 'liveness' | 'summary' | 'placement' | 'configuration' | 'details' | 'names';
export type Tiers = Readonly<Record<Tier, Cadence>>;

/** What decides how often is asked. */
export interface TierFacts {
  readonly clock: Clock;
  readonly onError: (error: unknown) => void;
  readonly isVisible: () => boolean;
  /** The streams have to tell which cluster the connection is with. */
  readonly isNew: () => boolean;
  /** Copies of streams that are known. */
  readonly replicaCount: () => number;
  /** Somebody looks at consumers. */
  readonly hasDetails: () => boolean;
  readonly hasUnresponsivePeer: () => boolean;
  /** Of an account it is not known how it is reached. */
  readonly isAccessOpen: () => boolean;
}

/** The polls that come in turn, each with its period; in a hidden tab only liveness and a slow summary go on for long. */
export function createTiers(facts: TierFacts, run: Readonly<Record<Tier, () => Promise<AfterPoll>>>): Tiers {
  const { clock, onError, isVisible } = facts;
  const whileVisible = (period: DurationMs) => (isVisible() ? period : null);
  const cadence = (tier: Tier, period: () => DurationMs | null) =>
    new Cadence(clock, { period, run: run[tier], onError });
  return {
    liveness: cadence('liveness', () => periods.liveness),
    summary: cadence('summary', () => (isVisible() ? periods.summary : periods.summaryHidden)),
    placement: cadence('placement', () =>
      isVisible() || facts.isNew() ? placementPeriod(facts.replicaCount()) : null,
    ),
    configuration: cadence('configuration', () => whileVisible(configurationPeriod(facts.replicaCount()))),
    details: cadence('details', () => (facts.hasDetails() ? whileVisible(periods.details) : null)),
    names: cadence('names', () => whileVisible(namesPeriod(facts))),
  };
}

function namesPeriod({ hasUnresponsivePeer: hasSilentMember, isAccessOpen }: TierFacts): DurationMs {
  return hasSilentMember() || isAccessOpen() ? periods.namesWhileSilent : periods.names;
}
