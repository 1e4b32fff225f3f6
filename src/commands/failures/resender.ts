import type { QueryingPage } from '#domain/account/querying-page.ts';
import type { AuditedOperation } from '#domain/actions/audit/operation.ts';
import { compare } from '#domain/base/count.ts';
import { accountInKey, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { FailureLedger } from '#domain/failures/ledger.ts';
import {
  maxReplayedMessages,
  type ResendPlan,
  type ResendPlanning,
  type ResendRequest,
  type ResendSource,
  type ResendTask,
  type ResendError,
} from '#domain/failures/resend.ts';
import { isDueForRemoval, isSent, type TrackedMessage } from '#domain/failures/tracked-message.ts';
import { phaseOfRun, type Run } from '#domain/runs/run.ts';
import { compareNames } from '#lib/compare-names.ts';
import { plainJson } from '#lib/plain-json.ts';
import { randomId } from '#lib/random-id.ts';
import { err, ok, type Result } from '#lib/result.ts';
import { openEntry } from '#commands/audit/operation-entry.ts';
import type { FailureHost, PipelineDeps } from '#commands/deps.ts';
import { asRun } from '#commands/interlock/interlock.ts';
import { awaitProcessing } from './await-processing.ts';
import { failuresDraft, replayDraft, restDraft, type ResendDraft, type DraftItem } from './drafts.ts';
import { makePlan } from './make-plan.ts';
import type { PageReading, PageReadings } from './page-readings.ts';
import { ResendRun } from './resend-run.ts';
import type { RunOrder } from './send-batch.ts';
import type { WorkerWatch } from './workers.ts';

type Planned =
  | Exclude<ResendPlanning, { readonly kind: 'ready' }>
  | {
      readonly kind: 'ready';
      readonly plan: ResendPlan;
      readonly items: readonly DraftItem[];
      readonly draft: ResendDraft;
    };

/** Plans and starts the runs that send messages again. A run does not depend on the page that started it. */
export class Resender {
  readonly #runs = new Map<string, ResendRun>();
  /** The streams of runs that are about to be listed. */
  readonly #starting = new Set<StreamKey>();

  constructor(
    private readonly host: FailureHost,
    private readonly readings: PageReadings,
    private readonly workers: WorkerWatch,
    private readonly signal: AbortSignal,
  ) {}

  troubleOf(run: string): ResendError | null {
    return this.#runs.get(run)?.trouble ?? null;
  }

  async plan(deps: PipelineDeps, request: ResendRequest, page: QueryingPage): Promise<ResendPlanning> {
    const planned = await this.readings.use(deps, page, (reading) => this.#plan(deps, request, page, reading));
    return planned.kind === 'ready' ? { kind: 'ready', plan: planned.plan } : planned;
  }

  /** Resolves with the run's id. `basis`: of the plan that was confirmed. */
  start(
    deps: PipelineDeps,
    request: ResendRequest,
    basis: string,
    page: QueryingPage,
  ): Promise<Result<string, ResendError>> {
    return this.readings.use(deps, page, async (reading) => {
      const planned = await this.#plan(deps, request, page, reading);
      if (planned.kind === 'failed') return err(planned.trouble);
      if (planned.kind === 'reading' || planned.plan.basis !== basis) return err({ kind: 'planChanged' });
      if (planned.plan.needsConnection.length > 0) return err({ kind: 'needsConnection' });
      const streams = [...new Set(planned.items.map(({ message }) => message.stream))];
      if (streams.some((stream) => this.#starting.has(stream) || deps.runOn?.(stream))) return err({ kind: 'taken' });
      for (const stream of streams) this.#starting.add(stream);
      try {
        const task = { kind: 'resend', ...request.choices, streams, target: planned.draft.target } as const;
        const earlier = request.source.kind === 'rest' ? this.host.runs().get(request.source.run) : undefined;
        const started = await this.#begin(deps, page, { task, plan: planned.plan }, planned.items, earlier);
        if (started.ok) reading.draft = null;
        return started;
      } finally {
        for (const stream of streams) this.#starting.delete(stream);
      }
    });
  }

  async #plan(deps: PipelineDeps, request: ResendRequest, page: QueryingPage, reading: PageReading): Promise<Planned> {
    if (!this.host.isRestored()) return { kind: 'failed', trouble: { kind: 'notSaved' } };
    const key = plainJson([request.draft, request.source]);
    const draft = reading.draft?.key === key ? reading.draft.value : this.#draftOf(deps, request.source, page, reading);
    if (draft === null) return { kind: 'failed', trouble: { kind: 'taken' } };
    reading.draft = { key, value: draft };
    const state = await draft.advance();
    if (state.kind !== 'read') return state;
    const plan = await makePlan({ deps, host: this.host, workers: this.workers }, state, request.choices);
    return plan.ok
      ? { kind: 'ready', plan: plan.value, items: state.items, draft }
      : { kind: 'failed', trouble: plan.error };
  }

  /** `null`: there is no such run that this page could resume. */
  #draftOf(
    deps: PipelineDeps,
    source: ResendSource,
    page: QueryingPage,
    { index, searches }: PageReading,
  ): ResendDraft | null {
    const { ledger } = this.host;
    const reading = { deps, asker: page, ledger, index, searches };
    const tenant = page.service?.tenant?.account;
    if (source.kind === 'failures') return failuresDraft(reading, source);
    if (source.kind === 'replay') {
      const listed = [...ledger.replayed].filter(({ account }) => (tenant ?? account) === account).length;
      return replayDraft(reading, source, maxReplayedMessages[tenant ? 'tenant' : 'cluster'] - listed);
    }
    const run = this.host.runs().get(source.run);
    const isOwn = tenant === undefined || (run?.byTenant === true && run.account === tenant);
    return run?.task.kind === 'resend' && phaseOfRun(run) === 'idle' && isOwn
      ? restDraft(reading, run.id, run.task.target)
      : null;
  }

  async #begin(
    deps: PipelineDeps,
    { service }: QueryingPage,
    { task, plan }: RunOrder,
    drafted: readonly DraftItem[],
    earlier: Run | undefined,
  ): Promise<Result<string, ResendError>> {
    const { host, workers, signal } = this;
    const [account = null, other] = new Set(task.streams.map(accountInKey));
    const head = {
      task,
      account: service?.tenant?.account ?? (other === undefined ? account : null),
      person: service?.person ?? null,
      byTenant: service?.tenant !== undefined,
      startedAt: earlier?.startedAt ?? deps.clock.now(),
    };
    if (!host.hasRoomFor(head)) return err({ kind: 'tooManyRuns' });
    const entries = await openEntries(deps, task);
    if (!entries.ok) return entries;

    const id = earlier?.id ?? randomId();
    const items = drafted
      .map(({ message, size }) => ({ message: enqueue(host.ledger, message, id, deps.clock.now(), task), size }))
      .sort(({ message: a }, { message: b }) => compareNames(a.stream, b.stream) || compare(a.sequence, b.sequence));
    const doneBefore = Math.max((earlier?.progress.of ?? 0) - items.length, 0);
    const setup = { deps: asRun(deps), host, workers, signal, task, plan, id, items, doneBefore };
    const run = new ResendRun({ ...setup, asker: { service }, entries: entries.value });
    for (const known of this.#runs.keys()) if (!host.runs().has(known)) this.#runs.delete(known);
    this.#runs.set(id, run);
    host.listRun(head, run.runner, id);
    const messages = items.map(({ message }) => message);
    const ended = run.runner.start().finally(host.onChange);
    ended.then(() => awaitProcessing(deps, messages, signal)).catch(host.onError);
    host.onChange();
    return ok(id);
  }
}

/** One for each stream, because an entry names one. Nothing is sent unless all are recorded. */
async function openEntries(deps: PipelineDeps, { streams, target }: ResendTask) {
  const operation: AuditedOperation =
    target === null
      ? { kind: 'failuresResend' }
      : { kind: 'messagesReplay', ...(target.kind === 'subject' && { item: target.subject }) };
  const entries = new Map(streams.map((stream) => [stream, openEntry(deps, { ...operation, stream })]));
  const reason = (await Promise.all([...entries.values()].map(({ refusal }) => refusal))).find((one) => one !== null);
  if (reason === undefined) return ok(entries);
  for (const entry of entries.values()) void entry.end({ outcome: { kind: 'aborted', reason } });
  return err({ kind: 'notSent', reason } as const);
}

/** Hands a message to a run. What is known of an earlier try stays, if that try has yet to be settled. */
function enqueue(
  ledger: FailureLedger,
  drafted: DraftItem['message'],
  run: string,
  now: LocalMs,
  task: ResendTask,
): TrackedMessage {
  const message = 'id' in drafted ? drafted : ledger.addReplayed(drafted.stream, drafted.sequence, now, drafted.time);
  const { attempt } = message;
  const goesOn =
    isSent(attempt) && (attempt.outcome === 'inDoubt' || (isDueForRemoval(message) && attempt.run === run));
  const next = goesOn
    ? { ...attempt, run, removes: task.removesOriginals ? attempt.removes : null }
    : ({ run, outcome: 'queued' } as const);
  ledger.change(message, { attempt: next, isDismissed: false });
  return message;
}
