import type { Holder } from '#domain/actions/commands/command.ts';
import { keepMapIdentity } from '#domain/base/equality.ts';
import type { AccountId, StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import {
  isBulk,
  isJob,
  isSameTask,
  phaseOfRun,
  type Run,
  type RunControl,
  type RunDriver,
  type RunHead,
  type RunStep,
  type RunTask,
} from '#domain/runs/run.ts';
import { Runner, type RunKind } from '#domain/runs/runner.ts';
import { randomId } from '#lib/random-id.ts';
import { ok } from '#lib/result.ts';
import type { OpHandlers } from '#engine/serving/op-server.ts';
import { atMostOne, noRows, type TopicRows } from '#engine/session/engine-view.ts';
import type { EngineModule, ModuleContext, TopicReaders } from '#engine/session/module.ts';

/** How long a run that is over stays listed (ms). */
const listedFor: DurationMs = 3_600_000;
/** Of the provider, and of the tenants of each account. Those that are over make room first. */
const maxRuns = 50;
export const maxActiveRuns = 10;

interface Entry {
  readonly head: RunHead;
  readonly driver: RunDriver;
  /** Ends an idle run, which has nothing left to drive it. */
  closedAs?: 'cancelled' | 'replaced';
  overSince?: LocalMs | undefined;
}

/** The list of all long-running work, which any page that may see a run's subject can follow, pause and cancel. */
export class RunsModule implements EngineModule {
  readonly #entries = new Map<string, Entry>();
  #rows: TopicRows<Run> = noRows;
  /** Resolves once the unfinished runs are on disk, as far as it takes them. The service sets this. */
  save = (): Promise<void> => Promise.resolve();
  readonly #stopped = new AbortController();

  constructor(private readonly context: Pick<ModuleContext, 'clock' | 'onChange' | 'onError'>) {}

  readonly topics = this.topicsOf((run) => run);

  readonly operations: Partial<OpHandlers> = {
    controlRun: async ({ id, kind, control }, { page }) => {
      const { person, tenant } = page.service ?? {};
      const run = this.rows.get(id);
      const isOffered =
        run?.task.kind === kind && (tenant ? seenBy(tenant.account, run) : run)?.controls.includes(control);
      return ok(isOffered === true && (await this.control(id, control, person)));
    },
  };

  /** Oldest first. The same map until something changes. */
  get rows(): TopicRows<Run> {
    const fresh = [...this.#entries].map(([id, entry]) => [id, rowOf(id, entry)] as const);
    return (this.#rows = keepMapIdentity(this.#rows, new Map(fresh)));
  }

  /** The unfinished run of this task. */
  find(task: RunTask): Run | undefined {
    return [...this.rows.values()].find((run) => phaseOfRun(run) !== 'over' && isSameTask(run.task, task));
  }

  /** The run that has this stream to itself, other than the one that asks. */
  holderOf(stream: StreamKey, asker?: Holder): Run | undefined {
    const isOther = ({ driver }: Entry) => driver.holds !== asker?.holds;
    const found = [...this.#entries].find(([, entry]) => isOther(entry) && heldBy(entry).includes(stream));
    return found && rowOf(...found);
  }

  stepsOf(id: string): readonly RunStep[] {
    return this.#entries.get(id)?.driver.steps ?? [];
  }

  /** The runs that count against the same limits as this one. */
  siblingsOf({ byTenant, account }: RunHead): readonly Run[] {
    return [...this.rows.values()].filter((run) => run.byTenant === byTenant && (!byTenant || run.account === account));
  }

  /** Lists a run in place of an unfinished one of the same task, and returns its id. */
  add(head: RunHead, driver: RunDriver, id = randomId()): string {
    this.replace(this.find(head.task)?.id);
    this.#entries.set(id, { head, driver });
    const siblings = this.siblingsOf(head);
    const oldest =
      siblings.find((run) => phaseOfRun(run) === 'over') ??
      siblings.find(({ state }) => state === 'stopped') ??
      siblings.find((run) => phaseOfRun(run) === 'idle' && isBulk(run.task));
    if (oldest && siblings.length > maxRuns) this.#entries.delete(oldest.id);
    return id;
  }

  runnerFor(kind: RunKind): Runner {
    return new Runner(kind, { clock: this.context.clock, signal: this.#stopped.signal, saveRuns: () => this.save() });
  }

  /** Lists a run and starts it. Returns its id. */
  start(head: RunHead, runner: Runner): string {
    const { onChange, onError } = this.context;
    const id = this.add(head, runner);
    runner.start().catch(onError).finally(onChange);
    onChange();
    return id;
  }

  /** Whether fewer than {@link maxActiveRuns} of its siblings are active. */
  hasRoomFor(head: RunHead): boolean {
    return this.siblingsOf(head).filter((run) => phaseOfRun(run) === 'active').length < maxActiveRuns;
  }

  stop(): void {
    this.#stopped.abort();
  }

  replace(id = ''): void {
    const entry = this.#entries.get(id);
    if (entry) entry.closedAs = 'replaced';
  }

  async control(id: string, control: RunControl, person: string | undefined): Promise<boolean> {
    const driver = this.#entries.get(id)?.driver;
    if (!driver || (await driver[control]?.(person)) === false) return false;
    // Looked up again: the run may have been listed anew meanwhile, as a maintenance is at each of its steps.
    const entry = this.#entries.get(id);
    if (entry && control === 'cancel' && phaseOfRun(entry.driver.status()) === 'idle') entry.closedAs = 'cancelled';
    this.context.onChange();
    return true;
  }

  update({ now }: ClusterModel): void {
    for (const [id, entry] of this.#entries) {
      entry.overSince = phaseOfRun(rowOf(id, entry)) === 'over' ? (entry.overSince ?? now) : undefined;
      // A job's outcome is its page's, and may hold a whole file.
      const keptFor = isJob(entry.head.task) ? 0 : listedFor;
      if (entry.overSince !== undefined && now - entry.overSince >= keptFor) this.#entries.delete(id);
    }
  }

  topicsOf(show: (run: Run) => Run | null): TopicReaders {
    let known: TopicRows<Run> = noRows;
    const shown = () => {
      const runs = [...this.rows.values()].flatMap((run) => show(run) ?? []);
      return (known = keepMapIdentity(known, new Map(runs.map((run) => [run.id, run]))));
    };
    return {
      runs: (_, { run }) => (run === undefined ? shown() : atMostOne(shown().get(run))),
      runSteps: (_, { run = '' }) =>
        shown().has(run) ? new Map(this.stepsOf(run).map((step, index) => [String(index), step])) : noRows,
    };
  }
}

function heldBy({ driver, closedAs }: Entry): readonly StreamKey[] {
  return closedAs === undefined ? (driver.holds?.() ?? []) : [];
}

function rowOf(id: string, { head, driver, closedAs }: Entry): Run {
  const { state: driven, progress } = driver.status();
  const state = closedAs ?? driven;
  const canPause = state === 'running' && driver.pause !== undefined;
  const phase = phaseOfRun({ state });
  // An idle run that holds a stream has a temporary change to revert, which cancelling would leave in place.
  const isEndable = phase === 'active' ? state !== 'cancelling' : phase === 'idle' && !driver.holds?.().length;
  const canCancel = !driver.hasOwnControls && isEndable;
  return { ...head, id, state, progress, controls: canPause ? ['pause', 'cancel'] : canCancel ? ['cancel'] : [] };
}

/** A tenant sees what the provider does to its account alone, but not who does it, and cannot stop it. */
export function seenBy(account: AccountId, run: Run): Run | null {
  if (run.account !== account) return null;
  return run.byTenant ? run : { ...run, person: null, controls: [] };
}
