import { keepMapIdentity } from '#domain/base/equality.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { Triage } from '#domain/cluster/diagnosis/incident.ts';
import type { Incidents } from '#domain/cluster/diagnosis/incident-board.ts';
import type { Intents } from '#domain/cluster/diagnosis/intent.ts';
import { pruneTriage, readTriage, type TriageList } from '#domain/cluster/diagnosis/triage.ts';
import { Serial } from '#lib/serial.ts';
import { withTimeout } from '#lib/waiting.ts';
import type { ModuleContext } from '#engine/session/module.ts';
import type { ClusterDocuments } from '#engine/storage/document-store.ts';

type TriageBookDeps = Pick<ModuleContext, 'clock' | 'documents' | 'onError'>;

const kind = { name: 'triage', version: 1 };

/** Other tabs of the browser write the same document (ms). */
const readPeriod: DurationMs = 20_000;

/** A busy disk can take seconds to sync a file, and a change that is reported as failed would still take effect (ms). */
const changeTimeout: DurationMs = 15_000;

/** The acknowledged, muted and accepted incidents of a cluster and what is intended in it, kept in its documents. */
export class TriageBook {
  /** Keeps its identity while nothing changes. */
  intents: Intents = new Map();
  /** Until then, `intents` is empty whatever is stored. */
  isRead = false;
  readonly #deps: TriageBookDeps;
  readonly #startedAt: LocalMs;
  #list: TriageList = new Map();
  /** Kept while the connection is down, because that is an incident too. */
  #documents: ClusterDocuments | null = null;
  #readAt: LocalMs | null = null;
  /** Changes are made one after another, each to what is stored. */
  readonly #changes = new Serial();

  constructor(deps: TriageBookDeps) {
    this.#deps = deps;
    this.#startedAt = deps.clock.now();
  }

  /** The decisions that still apply. Call with every model. */
  current(incidents: Incidents, now: LocalMs): TriageList {
    this.#documents ??= this.#deps.documents();
    const prune = (list: TriageList) => pruneTriage(list, incidents, now, this.#startedAt);
    const pruned = prune(this.#list);
    const isDue = this.#readAt === null || Math.abs(now - this.#readAt) >= readPeriod;
    if ((isDue || pruned !== this.#list) && this.#documents !== null) {
      this.#readAt = now;
      void this.#change(prune);
    }
    return (this.#list = pruned);
  }

  /** Resolves with whether the decision was stored. `null` withdraws it. */
  decide(cause: string, triage: Triage | null): Promise<boolean> {
    return this.decideAll(new Map([[cause, triage]]));
  }

  /** Stores all or none. */
  decideAll(decisions: ReadonlyMap<string, Triage | null>): Promise<boolean> {
    const made = [...decisions].filter(([, triage]) => triage !== null);
    const entries = readTriage(made);
    if (entries.size < made.length) return Promise.resolve(false);
    return this.#change((list) => new Map([...[...list].filter(([id]) => !decisions.has(id)), ...entries]));
  }

  #change(change: (stored: TriageList) => TriageList): Promise<boolean> {
    const { clock, onError } = this.#deps;
    const apply = async (own: ClusterDocuments) => {
      const stored = readTriage(await own.read(kind));
      const changed = change(stored);
      if (changed !== stored) await own.write(kind, [...changed]);
      this.#list = changed;
      this.isRead = true;
      const intents = [...changed.values()].filter((one) => one.kind === 'intended');
      this.intents = keepMapIdentity(this.intents, new Map(intents.map((one) => [one.id, one])));
      return true;
    };
    const done = this.#changes.run(async () => {
      const own = this.#documents;
      return own !== null && (await withTimeout(clock, apply(own), changeTimeout)) === true;
    });
    return done.catch((error: unknown) => {
      onError(error);
      return false;
    });
  }
}
