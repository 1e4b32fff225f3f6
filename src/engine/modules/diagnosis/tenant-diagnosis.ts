import { keepIdentity } from '#domain/base/equality.ts';
import { consumerPlace, streamPlace, type AccountId } from '#domain/base/ids.ts';
import type { AccountSources } from '#domain/cluster/diagnosis/accounts/sources.ts';
import { Diagnosis } from '#domain/cluster/diagnosis/diagnosis.ts';
import { countProblems, type ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import { advanceIncidents, type Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import { justFull } from '#domain/cluster/diagnosis/just-full.ts';
import { Rechecks } from '#domain/cluster/diagnosis/rechecks.ts';
import { accountOfSubject } from '#domain/cluster/diagnosis/finding-record.ts';
import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { ReadinessInput } from '#domain/cluster/diagnosis/report/readiness.ts';
import type { FailureAdvisory, RuleSources } from '#domain/cluster/diagnosis/rule-input.ts';
import { createTenantRules } from '#domain/cluster/diagnosis/tenant-rules.ts';
import { withOutageTimes } from '#domain/cluster/diagnosis/outage-times.ts';
import { incidentsOf } from '#domain/cluster/incidents/log.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { groupedOnce } from '#lib/grouped-once.ts';
import type { TenantContext, TopicReaders } from '#engine/session/module.ts';
import type { IncidentRecords } from '#engine/modules/incident-records/module.ts';
import type { DiagnosisModule } from './module.ts';
import { readinessTopic } from './readiness-topic.ts';

const failuresIn = groupedOnce(
  (all: readonly FailureAdvisory[]) => all,
  ({ consumer }) => streamPlace(consumerPlace(consumer).stream).account,
);

/** Their evidence is of their subjects alone. That of a mirror or source is also of its upstream, in any account. */
const ofOneAccount: readonly FindingCode[] = [
  'streamFull',
  'streamNearlyFull',
  'streamThreshold',
  'workQueueNoConsumer',
  'consumerStalled',
  'consumerUnbound',
  'consumerNoPulls',
  'consumerNotDelivering',
  'consumerPaused',
  'consumerThreshold',
];

/** The incidents of one account. They have no triage: the provider's decisions are its own. */
export class TenantDiagnosis {
  incidents: Incidents = new Map();
  problems: ProblemCount = countProblems([], 0);
  readonly #diagnosis: Diagnosis;
  readonly #rechecks = new Rechecks();
  #input: ReadinessInput | null = null;

  constructor(
    private readonly tenant: TenantContext,
    private readonly whole: Pick<DiagnosisModule, 'sources' | 'losses' | 'rechecks'>,
    /** Updated before this. */
    private readonly outages: Pick<IncidentRecords, 'log'>,
    onError: (error: unknown) => void,
  ) {
    this.#diagnosis = new Diagnosis(createTenantRules(), onError);
  }

  readonly topics: TopicReaders = {
    incidents: () => this.incidents,
    readiness: readinessTopic(() => this.#input),
    losses: () => new Map([...this.whole.losses].filter(([, { held }]) => held.account === this.tenant.account)),
  };

  get hasJudged(): boolean {
    return this.#diagnosis.hasJudged;
  }

  update(model: ClusterModel): void {
    const { account, facts } = this.tenant;
    const all = this.whole.sources;
    if (all === null) return;
    const sources: RuleSources = {
      ...accountSources(all, account),
      model,
      facts: facts(),
      thresholds: all.thresholds,
      balances: all.balances,
      behind: all.behind,
      comparisons: all.comparisons,
      heldStreams: all.heldStreams,
      earlierSpell: all.earlierSpell,
      trends: null,
      varz: null,
      links: () => null,
      deviations: [],
      losses: all.losses.filter(({ held }) => held.account === account),
      unrecognised: null,
      failedMessages: failuresIn(all.failedMessages, account),
    };
    this.#diagnosis.observe(sources);
    const since = this.#input?.since ?? model.now;
    this.#input = {
      ...sources,
      diagnosis: this.#diagnosis,
      since,
      level: 'account',
      isTenant: true,
      hasExpectedList: false,
      attempt: null,
    };
    if (this.#rechecks.earlier.length === 0) this.#takeAwaited();
    this.#rechecks.observe(this.#diagnosis, model);
    const incidents = advanceIncidents(this.incidents, this.#rechecks.findings, model);
    this.incidents = withOutageTimes(incidents, this.incidents, incidentsOf(this.outages.log));
    const counted = countProblems([...this.incidents.values()], this.#diagnosis.unlisted);
    this.problems = keepIdentity(this.problems, { ...counted, ...justFull(model, this.#diagnosis, new Map()) });
  }

  /** What the previous run left open, as far as it is the account's own. */
  #takeAwaited(): void {
    const own = this.whole.rechecks.awaited.filter(
      ({ code, subjects }) =>
        ofOneAccount.includes(code) && subjects.every((one) => accountOfSubject(one) === this.tenant.account),
    );
    if (own.length > 0) this.#rechecks.restore(own.map((one) => ({ ...one, causedBy: [] })));
  }
}

function accountSources(all: AccountSources, account: AccountId): AccountSources {
  return {
    accounts: () => {
      const survey = all.accounts();
      if (survey === null) return null;
      const { at, unresponsive, trafficFailure, accounts } = survey.value;
      const own = accounts.filter(({ id }) => id === account);
      return { asOf: survey.asOf, value: { at, unresponsive, trafficFailure, accounts: own } };
    },
    userJwts: () => {
      const survey = all.userJwts();
      return survey && { asOf: survey.asOf, value: survey.value.filter((jwt) => jwt.account === account) };
    },
    refusedSignIns: () => null,
    hasCalloutService: () => null,
    ownExpiry: () => null,
    denied: () => null,
  };
}
