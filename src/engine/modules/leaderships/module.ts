import { keepIdentity } from '#domain/base/equality.ts';
import type { DomainName, PeerId, ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import {
  addEvidence,
  evidenceBefore,
  evidenceOf,
  isRepetition,
  maxEvidence,
  type LeaderEvidence,
} from '#domain/cluster/meta/leader-evidence.ts';
import { spansOf, type LeaderHistory } from '#domain/cluster/meta/leader-history.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { Observation } from '#domain/replies/observation.ts';
import type { EngineModule, TopicReaders } from '#engine/session/module.ts';

/** Models arrive at least once a second. A gap this long (ms) means that the program was suspended. */
const suspendThreshold: DurationMs = 15_000;
/** Maximum elections kept until their peer appears in a meta group. */
const maxWaitingElections = 64;

type ElectionEvidence = Extract<LeaderEvidence, { kind: 'elected' }>;

/** What the leader history is built from. */
export interface LeaderRecords {
  readonly evidence: ReadonlyMap<DomainName, readonly LeaderEvidence[]>;
  readonly names: ReadonlyMap<PeerId, ServerName>;
}

/** The leader history of the meta groups, from advisories and polls. */
export class LeadershipsModule implements EngineModule {
  readonly #evidence = new Map<DomainName, readonly LeaderEvidence[]>();
  readonly #names = new Map<PeerId, ServerName>();
  /** An advisory does not name the group, so elections wait here until a group lists the peer. */
  #waiting: readonly ElectionEvidence[] = [];
  #rows: ReadonlyMap<DomainName, LeaderHistory> = new Map();
  #lastModel: LocalMs | null = null;

  readonly topics: TopicReaders = { leaderships: () => this.#rows };

  /** By domain. Unchanged rows keep their identity from one model to the next. */
  get rows(): ReadonlyMap<DomainName, LeaderHistory> {
    return this.#rows;
  }

  get records(): LeaderRecords {
    return { evidence: this.#evidence, names: this.#names };
  }

  /** Puts the records of an earlier run before this run's. */
  restore({ evidence, names }: LeaderRecords): void {
    for (const [peer, server] of names) this.#names.set(peer, server);
    for (const [domain, earlier] of evidence)
      this.#set(domain, [...earlier, ...(this.#evidence.get(domain) ?? [])].slice(-maxEvidence));
  }

  observe(observation: Observation): void {
    if (observation.kind !== 'advisory' || observation.advisory.kind !== 'metaLeaderElected') return;
    const { id, leader } = observation.advisory;
    this.#waiting = [...this.#waiting, { kind: 'elected' as const, at: observation.at, id, leader }].slice(
      -maxWaitingElections,
    );
  }

  update({ metas, now }: Pick<ClusterModel, 'metas' | 'now'>): void {
    const before = this.#lastModel;
    this.#lastModel = now;
    for (const [domain, meta] of metas) {
      const all = this.#evidence.get(domain) ?? [];
      // After the clock went back, nothing new would be accepted until it had caught up.
      const known = before !== null && before - now > suspendThreshold ? evidenceBefore(all, now) : all;
      const current = evidenceOf(meta, now);
      const peers = new Set(meta.peers.flatMap(({ peer }) => peer ?? []));
      const fresh: readonly LeaderEvidence[] = [
        ...(before !== null && now - before > suspendThreshold ? [{ kind: 'unseen' as const, at: before }] : []),
        ...this.#waiting.filter(({ leader }) => peers.has(leader)),
        ...(isRepetition(known, current) ? [] : [current]),
      ];
      this.#waiting = this.#waiting.filter(({ leader }) => !peers.has(leader));
      for (const { peer, server } of meta.peers) if (peer !== null && server !== null) this.#names.set(peer, server);
      const evidence = fresh.reduce(addEvidence, known);
      if (evidence !== all) this.#set(domain, evidence);
    }
  }

  #set(domain: DomainName, evidence: readonly LeaderEvidence[]): void {
    this.#evidence.set(domain, evidence);
    const known = this.#rows.get(domain);
    const row = keepIdentity(known, { domain, spans: spansOf(evidence, this.#names) });
    if (row !== known) this.#rows = new Map(this.#rows).set(domain, row);
  }
}
