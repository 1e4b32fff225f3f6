import { uncounted } from '#domain/config/removal/removal.ts';
import type { StreamingSource } from '#collect/streaming/streaming-source.ts';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import { stopsCopy, unswitched } from '#domain/streaming/move/hindrances.ts';
import type { MoveChoices, MovePlan, MoveRefusal, MoveRequest, MoveRun } from '#domain/streaming/move/move.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { actingFor } from '#commands/interlock/audited.ts';
import { asRun } from '#commands/interlock/interlock.ts';
import type { RunDeps } from '#commands/peer-change/peer-changes.ts';
import { planNow, rereadScopeOf } from '#commands/plan.ts';
import { runAction } from '#commands/run-action.ts';
import type { SourceContext } from './context.ts';
import { LateMessages } from './late-messages.ts';
import { makePlan } from './make-plan.ts';
import { RunningMove } from './running-move.ts';
import { discoverSubject, tryConnecting } from './streaming-client.ts';

/** A session's moves from NATS Streaming, one at a time. A move does not depend on the page that started it. */
export class Mover {
  #latest: RunningMove | null = null;
  /** Who asked last, so that the audit log names whoever switches. */
  #person: string | undefined;
  readonly #stopped = new AbortController();
  /** Each attempt leaves a record in NATS Streaming's store, so one success is enough. */
  readonly #connectable = new WeakSet<StreamingSource>();
  readonly #late = new WeakMap<StreamingSource, LateMessages>();

  constructor(private readonly deps: RunDeps) {}

  get state(): MoveRun | null {
    return this.#latest?.state ?? null;
  }

  async plan(choices: MoveChoices): Promise<Result<MovePlan, MoveRefusal>> {
    const { deps } = this;
    const source = await deps.streaming(choices.system);
    if (source === null) return err({ kind: 'notServed' });
    const plan = await makePlan(deps, source, choices);
    if (!plan.ok) return plan;
    const context = { deps, source, clusterId: plan.value.clusterId, signal: this.#stopped.signal };
    const refusal = plan.value.report === null ? await this.#connectionRefusal(context) : null;
    if (refusal !== null) return err(refusal);
    const late = this.#late.get(source) ?? new LateMessages();
    this.#late.set(source, late);
    return ok(await late.countIn(context, plan.value));
  }

  /** `null`: success. */
  async control(request: MoveRequest, person: string | undefined): Promise<MoveRefusal | null> {
    if (request.kind === 'copy') return this.#start(request.choices, person);
    const running = this.#running();
    if (running === null) return { kind: 'notCopying' };
    if (request.kind === 'switch') {
      this.#person = person;
      running.switch();
    } else await running.pause();
    return null;
  }

  stop(): void {
    this.#stopped.abort();
    void this.#latest?.pause();
  }

  async #connectionRefusal(context: SourceContext): Promise<MoveRefusal | null> {
    if (this.#connectable.has(context.source)) return null;
    const tried = await tryConnecting(context);
    if (tried.ok) {
      this.#connectable.add(context.source);
      return null;
    }
    const detail = tried.error.kind === 'sourceSilent' ? tried.error.detail : null;
    return { kind: 'cannotConnect', subject: discoverSubject(context), detail };
  }

  #running(): RunningMove | null {
    return this.#latest?.isRunning === true ? this.#latest : null;
  }

  async #act(command: Command): Promise<Outcome> {
    const deps = actingFor(asRun(this.deps), this.#person);
    let plan = await planNow(deps, command);
    if (plan.permit.kind === 'refused') {
      // The model may be too old, or not have the stream yet that was created a moment ago.
      await deps.read(rereadScopeOf(command));
      plan = await planNow(deps, command);
    }
    // The channel's own limits apply, and its messages go on ageing.
    const confirmed = { ...plan, removes: uncounted };
    // Only what may be sent is recorded, or a long election would fill the audit log.
    return plan.permit.kind === 'refused'
      ? { kind: 'aborted', reason: plan.permit.reason }
      : runAction(deps, plan, { confirmed });
  }

  async #start(choices: MoveChoices, person: string | undefined): Promise<MoveRefusal | null> {
    const { deps } = this;
    const [source, plan] = await Promise.all([deps.streaming(choices.system), this.plan(choices)]);
    if (this.#running() !== null) return { kind: 'alreadyRunning' };
    if (!plan.ok) return plan.error;
    if (source === null || this.#stopped.signal.aborted) return { kind: 'notServed' };
    const channels = unswitched(plan.value);
    if (channels.length === 0) return { kind: 'nothingToMove' };
    if (channels.some(({ obstacle }) => stopsCopy(obstacle))) return { kind: 'obstacles' };
    this.#person = person;
    const act = (command: Command) => this.#act(command);
    this.#latest = new RunningMove(
      { deps: asRun(deps), source, choices, act, clusterId: plan.value.clusterId },
      plan.value,
    );
    const task = { kind: 'streamingMove', choices } as const;
    deps.listRun?.(
      { task, account: null, person: person ?? null, byTenant: false, startedAt: deps.clock.now() },
      this.#latest.runner,
    );
    this.#latest.start();
    return null;
  }
}
