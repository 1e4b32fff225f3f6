import { keepIdentity } from '../domain/base/equality';
import type { DomainName, PeerId, ServerName } from '../domain/base/ids';
import type { DurationMs, LocalMs } from '../domain/base/time';
import { addEvidence, evidenceOf, type LeaderEvidence } from '../domain/cluster/meta/leader-evidence';
import { spansOf, type LeaderHistory } from '../domain/cluster/meta/leader-history';
import type { ClusterModel } from '../domain/cluster/model/cluster-model';
import type { Observation } from '../domain/replies/observation';

/** Models arrive at least once a second. A gap this long (ms) means that the program was suspended. */
const suspendThreshold: DurationMs = 15_000;
/** Maximum elections kept until their peer appears in a meta group. */
const maxWaitingElections = 64;

type ElectionEvidence = Extract<LeaderEvidence, { kind: 'elected' }>;

/** The leader history of the meta groups since this engine started, from advisories and polls. */
export class LeadershipView {
  readonly #evidence = new Map<DomainName, readonly LeaderEvidence[]>();
  readonly #names = new Map<PeerId, ServerName>();
  /** An advisory does not name the group, so elections wait here until a group lists the peer. */
  #waiting: readonly ElectionEvidence[] = [];
  #rows: ReadonlyMap<DomainName, LeaderHistory> = new Map();
  #lastModel: LocalMs | null = null;

  /** By domain. Unchanged rows keep their identity from one model to the next. */
  get rows(): ReadonlyMap<DomainName, LeaderHistory> {
    return this.#rows;
  }

  observe(observation: Observation): void {
    if (observation.kind !== 'advisory' || observation.advisory.kind !== 'metaLeaderElected') return;
    const { id, leader } = observation.advisory;
    this.#waiting = [...this.#waiting, { kind: 'elected' as const, at: observation.at, id, leader }].slice(
      -maxWaitingElections,
    );
  }

  compare({ metas, now }: Pick<ClusterModel, 'metas' | 'now'>): void {
    const before = this.#lastModel;
    this.#lastModel = now;
    const rows = new Map(this.#rows);
    for (const [domain, meta] of metas) {
      const known = this.#evidence.get(domain) ?? [];
      const peers = new Set(meta.peers.flatMap(({ peer }) => peer ?? []));
      const fresh: readonly LeaderEvidence[] = [
        ...(before !== null && now - before > suspendThreshold ? [{ kind: 'unseen' as const, at: before }] : []),
        ...this.#waiting.filter(({ leader }) => peers.has(leader)),
        evidenceOf(meta, now),
      ];
      this.#waiting = this.#waiting.filter(({ leader }) => !peers.has(leader));
      for (const { peer, server } of meta.peers) if (peer !== null && server !== null) this.#names.set(peer, server);
      const evidence = fresh.reduce(addEvidence, known);
      if (evidence === known) continue;
      this.#evidence.set(domain, evidence);
      rows.set(domain, keepIdentity(rows.get(domain), { domain, spans: spansOf(evidence, this.#names) }));
    }
    if ([...rows].some(([domain, row]) => this.#rows.get(domain) !== row)) this.#rows = rows;
  }
}
