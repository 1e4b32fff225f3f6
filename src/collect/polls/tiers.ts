import type { DurationMs } from '../../domain/base/time';
import { Cadence, type AfterPoll } from '../rounds/cadence';
import { configurationPeriod, periods, placementPeriod } from '../rounds/periods';
import type { RoundPollDeps } from '../rounds/rounds';

export type Tier = 'liveness' | 'summary' | 'placement' | 'configuration' | 'details' | 'names';
export type Tiers = Readonly<Record<Tier, Cadence>>;

/** The inputs that determine the polling periods. */
export interface TierFacts extends Omit<RoundPollDeps, 'round'> {
  /** The streams are needed to identify the connected cluster, or to see a server rejoin. */
  readonly needsPlacement: () => boolean;
  /** Number of known stream replicas. */
  readonly replicaCount: () => number;
  /** Consumers are on screen. */
  readonly hasDetails: () => boolean;
  /** The list of all consumers is on screen. */
  readonly hasConsumerList: () => boolean;
  readonly hasUnresponsivePeer: () => boolean;
  /** It is still unknown how to reach some account. */
  readonly isAccessOpen: () => boolean;
}

/** The scheduled polls, each with its period. In a hidden tab, only liveness and a slow summary keep running. */
export function createTiers(facts: TierFacts, run: Readonly<Record<Tier, () => Promise<AfterPoll>>>): Tiers {
  const { clock, onError, isVisible } = facts;
  const whileVisible = (period: DurationMs) => (isVisible() ? period : null);
  const cadence = (tier: Tier, period: () => DurationMs | null) =>
    new Cadence(clock, { period, run: run[tier], onError });
  return {
    liveness: cadence('liveness', () => periods.liveness),
    summary: cadence('summary', () => (isVisible() ? periods.summary : periods.summaryHidden)),
    placement: cadence('placement', () =>
      isVisible() || facts.needsPlacement() ? placementPeriod(facts.replicaCount()) : null,
    ),
    configuration: cadence('configuration', () =>
      whileVisible(configurationPeriod(facts.replicaCount(), facts.hasConsumerList())),
    ),
    details: cadence('details', () => (facts.hasDetails() ? whileVisible(periods.details) : null)),
    names: cadence('names', () => whileVisible(namesPeriod(facts))),
  };
}

function namesPeriod({ hasUnresponsivePeer, isAccessOpen }: TierFacts): DurationMs {
  return hasUnresponsivePeer() || isAccessOpen() ? periods.namesWhileSilent : periods.names;
}
