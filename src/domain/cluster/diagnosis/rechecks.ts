import { keepIdentity } from '#domain/base/equality.ts';
import { localMs, type DurationMs, type LocalMs } from '#domain/base/time.ts';
import { streamOfPart } from '#domain/cluster/model/cluster-part.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { FindingCode } from './codes.ts';
import { conclaveCodes } from './conclave/codes.ts';
import type { Diagnosis } from './diagnosis.ts';
import { expectedCodes } from './expected/codes.ts';
import type { Finding } from './finding.ts';
import { spellKey, type FindingSpell } from './finding-log.ts';
import { partOfSubject } from './finding-record.ts';
import { isLasting } from './lasting.ts';
import { ofOutages } from './outage-times.ts';
import { subjectKey } from './subjects.ts';

/** For how long the rules must have watched before it means anything that they do not find a trouble again (ms). */
const foundAgainWithin = { outage: 10_000, state: 120_000, trend: 1_200_000 } as const;

/** Their rules see them in the first readings. Any other may have to watch a trend, or wait for an event. */
const ofStates: readonly FindingCode[] = [
  ...expectedCodes,
  'certificateExpired',
  'certificateExpiring',
  'storageFull',
  'memoryStoreFull',
  'storageReserved',
  'outOfStorage',
  'writeError',
  'jetStreamDisabled',
  'serverUnhealthy',
  'metaRescue',
  'metaSplit',
  'metaNotPeer',
  'routeMissing',
  'routeOneWay',
  'gatewayMissing',
  'leafRemoteDown',
  'streamOffline',
  'replicasDiffer',
  'replicaDetached',
  'replicaCountShort',
  'replicaBehind',
  'temporarySettings',
  'consumerLeaderless',
  'streamFull',
  'streamNearlyFull',
  'streamThreshold',
  'workQueueNoConsumer',
  'consumerUnavailable',
  'consumerStalled',
  'consumerUnbound',
  'consumerNoPulls',
  'consumerNotDelivering',
  'consumerPaused',
  'consumerThreshold',
  'accountFull',
  'accountNearlyFull',
  'accountReserved',
];

/** Losses are stored by themselves, and Conclave's own troubles are those of one run. */
function outlastsRestart({ code, severity, phase, intent }: Finding): boolean {
  const isOwn = conclaveCodes.some((one) => one === code);
  return phase === 'open' && severity !== 'advice' && intent === undefined && !isLasting(code) && !isOwn;
}

/** Keeps the findings of the service's previous run open until this run's rules have found them again, or would have. */
export class Rechecks {
  /** This run's, and the awaited ones. Keeps its identity while nothing changes. */
  findings: readonly Finding[] = [];
  /** What the previous run left open. */
  earlier: readonly Finding[] = [];
  /** Those that are not found again yet, with for how long they could have been. */
  readonly #awaited = new Map<Finding, DurationMs>();
  /** The earlier findings by the ids of those that continue them. */
  readonly #continued = new Map<string, Finding>();
  #spells = new Map<string, FindingSpell>();
  #watchedFor: DurationMs = 0;
  #lastAt: LocalMs | null = null;

  /** What the next run is to check again. */
  get open(): readonly Finding[] {
    return this.findings.filter(outlastsRestart);
  }

  get awaited(): readonly Finding[] {
    return [...this.#awaited.keys()];
  }

  restore(earlier: readonly Finding[], spells: readonly FindingSpell[] = []): void {
    this.earlier = earlier.map((one) => ({ ...one, isUnchecked: true }));
    for (const finding of this.earlier) this.#awaited.set(finding, 0);
    this.#spells = new Map(spells.filter(({ to }) => to === null).map((spell) => [spellKey(spell), spell]));
    this.#watchedFor = 0;
    this.findings = [...this.findings, ...this.earlier];
  }

  /** For the rules, so that they need not wait again for a trouble to last. */
  readonly earlierSpell = (code: FindingCode, subject: string): FindingSpell | undefined =>
    this.#spells.size === 0 ? undefined : this.#spells.get(`${code} ${subject}`);

  /** Call with every model, after the rules. */
  observe(diagnosis: Pick<Diagnosis, 'findings' | 'suspected'>, model: ClusterModel): void {
    const { findings } = diagnosis;
    const { link, now, summary } = model;
    const isWatching = link === 'live' && summary.reading === null && summary.readingConsumers === null;
    // A longer step is a pause of the program.
    const step = isWatching ? Math.min(Math.max(now - (this.#lastAt ?? now), 0), 5000) : 0;
    this.#lastAt = now;
    this.#watchedFor += step;
    const suspected = this.#awaited.size === 0 ? [] : diagnosis.suspected;
    for (const [earlier, checkedFor] of this.#awaited) {
      const heirs = findings.filter((one) => continues(one, earlier));
      for (const { id } of heirs) this.#continued.getOrInsert(id, earlier);
      const left = suspected.some((one) => continues(one, earlier)) ? Infinity : timeToFind(earlier, model);
      if (heirs.length > 0 || checkedFor >= left) this.#awaited.delete(earlier);
      else this.#awaited.set(earlier, left === Infinity ? 0 : checkedFor + step);
    }
    if (this.#spells.size > 0 && this.#watchedFor > foundAgainWithin.state) {
      const codes = new Set(this.awaited.map(({ code }) => code));
      for (const [key, { code }] of this.#spells) if (!codes.has(code)) this.#spells.delete(key);
    }
    for (const id of this.#continued.keys()) if (!findings.some((one) => one.id === id)) this.#continued.delete(id);
    this.findings =
      this.#awaited.size + this.#continued.size === 0
        ? findings
        : keepIdentity(this.findings, [
            ...findings.map((one) => continuation(one, this.#continued.get(one.id))),
            ...this.awaited,
          ]);
  }
}

/** A finding may come back as one of a group, or the other way round. */
function continues(finding: Finding, earlier: Finding): boolean {
  if (finding.id === earlier.id) return true;
  if (finding.code !== earlier.code || finding.id.includes(':many:') === earlier.id.includes(':many:')) return false;
  return finding.subjects.some((one) => earlier.subjects.some((other) => subjectKey(one) === subjectKey(other)));
}

function continuation(finding: Finding, earlier: Finding | undefined): Finding {
  if (earlier === undefined) return finding;
  // This run has never heard of the server, but the previous one saw how it went.
  const sawItGo = finding.code === 'serverAbsent' && ['serverSilent', 'serverStopped'].includes(earlier.code);
  return {
    ...finding,
    ...(sawItGo && { code: earlier.code, values: { ...earlier.values, ...finding.values } }),
    firstSeen: localMs(Math.min(finding.firstSeen, earlier.firstSeen)),
  };
}

function timeToFind({ code, subjects }: Finding, { streams }: ClusterModel): DurationMs {
  if (ofOutages.includes(code)) return foundAgainWithin.outage;
  const rows = subjects.flatMap((one) => streamOfPart(partOfSubject(one)) ?? []).map((key) => streams.get(key));
  // No rule judges a stream without a leader.
  if (rows.some((row) => row !== undefined && row.group.leadership.kind !== 'led')) return Infinity;
  const isGone = rows.length > 0 && rows.every((row) => row === undefined);
  return isGone || ofStates.includes(code) ? foundAgainWithin.state : foundAgainWithin.trend;
}
