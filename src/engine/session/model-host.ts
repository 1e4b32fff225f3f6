import type { Cancel, Clock } from '#domain/base/clock.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { advanceModel, initialModelState, type ModelState } from '#domain/cluster/assembly/model-state.ts';
import { emptyFacts, emptyServer, type ClusterFacts } from '#domain/cluster/facts/facts.ts';
import { observe } from '#domain/cluster/facts/observe.ts';
import { emptyInventory, type Inventory } from '#domain/cluster/inventory/inventory.ts';
import { noAssessment, type Assessment } from '#domain/cluster/model/assessment.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import type { Observation } from '#domain/replies/observation.ts';
import { mergeInventories } from './merge-inventories.ts';

/** Observations that arrive within this window are assembled together (ms). */
const batch: DurationMs = 100;
/**
 * The window is at least this many times as long as the last model took. So a large cluster or a starved process makes
 * fewer models, instead of spending all its time on them.
 */
const batchPerWork = 20;
/** The much shorter window for urgent observations (ms). */
const urgentBatch: DurationMs = 4;
/** Ages and presence change even without new observations (ms). */
const idle: DurationMs = 1000;

export interface ModelHostDeps {
  readonly clock: Clock;
  readonly onModel: (model: ClusterModel) => void;
  readonly onInventory: (inventory: Inventory) => void;
  readonly onError: (error: unknown) => void;
}

/** Folds observations into facts and assembles the model: promptly after urgent ones, and at least once a second. */
export class ModelHost {
  /** What went into the latest model. */
  assessment = noAssessment;
  #assess = () => noAssessment;
  readonly #deps: ModelHostDeps;
  #facts = emptyFacts();
  #assembled: ClusterFacts | null = null;
  #state: ModelState = initialModelState(emptyInventory());
  #cancel: Cancel | null = null;
  #due = Number.POSITIVE_INFINITY;
  #stopped = false;
  #work: DurationMs = 0;

  constructor(deps: ModelHostDeps) {
    this.#deps = deps;
  }

  get facts(): ClusterFacts {
    return this.#facts;
  }

  get inventory(): Inventory {
    return this.#state.inventory;
  }

  get model(): ClusterModel | null {
    return this.#state.model;
  }

  /** Whether there are facts that the model lacks. */
  get isBehind(): boolean {
    return this.#assembled !== this.#facts;
  }

  /** Sets where each model gets what Conclave knows beyond the observations. */
  assessWith(assess: () => Assessment): void {
    this.#assess = assess;
  }

  take(observations: readonly Observation[], urgent: boolean): void {
    for (const observation of observations) this.#facts = observe(this.#facts, observation);
    this.#schedule(urgent ? urgentBatch : Math.max(batch, batchPerWork * this.#work));
  }

  /**
   * Merges in the inventory of an earlier visit and emits the result, since it may not change again for a long time.
   */
  recall(remembered: Inventory): void {
    this.replaceInventory(mergeInventories(this.#state.inventory, remembered));
  }

  replaceInventory(inventory: Inventory): void {
    this.#state = { ...this.#state, inventory };
    this.#deps.onInventory(inventory);
    this.#schedule(batch);
  }

  /** Adds servers of an earlier visit. They count as not responding until they do. */
  expectServers(names: readonly ServerName[]): void {
    const expected = names.map((name) => [name, emptyServer(name)] as const);
    this.#facts = { ...this.#facts, servers: new Map([...expected, ...this.#facts.servers]) };
  }

  /** Drops a server that is gone for good. */
  forgetServer(name: ServerName): void {
    this.#facts = { ...this.#facts, servers: new Map([...this.#facts.servers].filter(([other]) => other !== name)) };
  }

  /** Assembles the model immediately. */
  flush(): void {
    if (this.#stopped) return;
    this.#cancel?.();
    this.#cancel = null;
    this.#due = Number.POSITIVE_INFINITY;
    const start = this.#deps.clock.now();
    try {
      this.#assemble();
    } catch (error) {
      this.#deps.onError(error);
    }
    this.#work = this.#deps.clock.now() - start;
    this.#schedule(idle);
  }

  stop(): void {
    this.#stopped = true;
    this.#cancel?.();
  }

  #assemble(): void {
    const previous = this.#state;
    this.assessment = this.#assess();
    const next = advanceModel(previous, this.#facts, this.#deps.clock.now(), this.assessment);
    this.#state = next;
    this.#assembled = this.#facts;
    if (next.inventory !== previous.inventory) this.#deps.onInventory(next.inventory);
    this.#deps.onModel(next.model);
  }

  /** The earliest requested time wins. */
  #schedule(delay: DurationMs): void {
    const due = this.#deps.clock.now() + delay;
    if (this.#stopped || due >= this.#due) return;
    this.#cancel?.();
    this.#due = due;
    this.#cancel = this.#deps.clock.after(delay, () => this.flush());
  }
}
