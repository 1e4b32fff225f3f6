import type { DurationMs } from '#domain/base/time.ts';
import type { PollPeriods } from '#domain/replies/observation.ts';
import { Cadence, type AfterPoll, type CadenceOptions } from '#collect/rounds/cadence.ts';
import { backgroundPeriod, periods } from '#collect/rounds/periods.ts';
import type { RoundPollDeps } from '#collect/rounds/rounds.ts';

export type Tier = 'liveness' | 'summary' | 'placement' | 'configuration' | 'details' | 'consumers' | 'names';
export type Tiers = Readonly<Record<Tier, Cadence>>;

/** The inputs that determine the polling periods. */
export interface TierFacts extends Omit<RoundPollDeps, 'round'> {
  /** The streams are needed to identify the connected cluster, or to see a server rejoin. */
  readonly needsPlacement: () => boolean;
  /** A stream or its consumers are on screen. */
  readonly hasDetails: () => boolean;
  /** The list of all consumers is on screen. */
  readonly hasConsumerList: () => boolean;
  readonly hasUnresponsivePeer: () => boolean;
  /** It is still unknown how to reach some account. */
  readonly isAccessOpen: () => boolean;
}

/** The scheduled polls, each with its period. In a hidden tab, only liveness and a slow summary keep running. */
export function createTiers(facts: TierFacts, run: Readonly<Record<Tier, () => Promise<AfterPoll>>>): Tiers {
  const { clock, budget, onError, isVisible } = facts;
  const whileVisible = (period: DurationMs) => (isVisible() ? period : null);
  const cadence = (tier: Tier, period: CadenceOptions['period']) =>
    new Cadence(clock, { period, budget, run: run[tier], onError });
  return {
    liveness: new Cadence(clock, { period: () => periods.liveness, run: run.liveness, onError }),
    summary: cadence('summary', () => (isVisible() ? periods.summary : periods.summaryHidden)),
    placement: cadence('placement', () => (isVisible() || facts.needsPlacement() ? periods.placement : null)),
    configuration: cadence('configuration', (cost) =>
      whileVisible(facts.hasConsumerList() ? periods.consumerList : backgroundPeriod(cost, periods.configuration)),
    ),
    details: cadence('details', () => (facts.hasDetails() ? whileVisible(periods.details) : null)),
    consumers: cadence('consumers', () => (facts.hasDetails() ? whileVisible(periods.details) : null)),
    names: cadence('names', () => whileVisible(namesPeriod(facts))),
  };
}

/** The periods that hold whatever is on screen. Rounded up, so that they rarely change. */
export function periodsOf({ placement, configuration }: Tiers, least: PollPeriods): PollPeriods {
  const longer = (wanted: DurationMs, { affordable }: Cadence) => Math.ceil(Math.max(wanted, affordable) / 5000) * 5000;
  return {
    ...least,
    streams: longer(Math.max(least.streams, periods.placement), placement),
    consumers: longer(
      Math.max(least.consumers, backgroundPeriod(configuration.cost, periods.configuration)),
      configuration,
    ),
  };
}

function namesPeriod({ hasUnresponsivePeer, isAccessOpen }: TierFacts): DurationMs {
  return hasUnresponsivePeer() || isAccessOpen() ? periods.namesWhileSilent : periods.names;
}
