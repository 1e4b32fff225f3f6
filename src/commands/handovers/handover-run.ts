import type { RunState } from '#domain/runs/run.ts';
import { Runner, type ActiveState, type RunKind, type StepOutcome } from '#domain/runs/runner.ts';
import { failed, stopped, type OperationEnding } from '#contract/audit-rule.ts';
import type { AuditedOperation } from '#domain/actions/audit/operation.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { controlsOf, currentLeg, holdsApplications, isBeforeSwitch, isOver } from '#domain/handovers/course.ts';
import {
  handoverStates,
  type Handover,
  type HandoverControl,
  type HandoverStep,
  type HandoverError,
} from '#domain/handovers/handover.ts';
import { keepsWaiting, mustReopen, shownOf, type HandoverRecord } from '#domain/handovers/record.ts';
import { invariant } from '#lib/invariant.ts';
import { err, ok } from '#lib/result.ts';
import { openEntry, type OpenEntry } from '#commands/audit/operation-entry.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { actingFor } from '#commands/interlock/audited.ts';
import { mirrorAgain, recoverMessages } from './come-back-steps.ts';
import { pauseConsumers, placeConsumers, resumeConsumers } from './consumer-steps.ts';
import { HandoverStream } from './handover-stream.ts';
import { deleteOriginal, keepOriginal } from './last-steps.ts';
import type { HandoverSite } from './site.ts';
import { copyBySnapshot, verifyOrCopyAgain } from './snapshot-step.ts';
import { attempt, mayPass, stopStep, type HandoverAttempt } from './step-error.ts';
import type { Step, HandoverContext } from './step.ts';
import { closeOriginal, copyByMirror, detachMirror, openCopy } from './stream-steps.ts';
import { awaitReplicas, reopen, takeBack } from './take-back.ts';

export interface HandoverHost {
  readonly deps: PipelineDeps;
  readonly siteOf: (cluster: string | null) => HandoverSite;
  /** Resolves with whether the record is on disk. */
  readonly save: (record: HandoverRecord) => Promise<boolean>;
  /** Called when a conversion has taken its last step. */
  readonly handOn: (record: HandoverRecord) => Promise<void>;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

const steps: Readonly<Record<HandoverStep['name'], Step>> = {
  mirror: copyByMirror,
  snapshot: copyBySnapshot,
  verify: verifyOrCopyAgain,
  pause: pauseConsumers,
  close: closeOriginal,
  detach: detachMirror,
  open: openCopy,
  place: placeConsumers,
  resume: resumeConsumers,
  recover: recoverMessages,
  delete: deleteOriginal,
  keep: keepOriginal,
  mirrorAgain,
};

const auditKinds = { convert: 'streamConvert', failOver: 'streamFailOver', comeBack: 'originComeBack' } as const;

export function auditedOf({ kind, stream, legs }: Pick<Handover, 'kind' | 'stream' | 'legs'>): AuditedOperation {
  return { kind: auditKinds[kind], stream: kind === 'convert' ? (legs[0]?.from.stream ?? stream) : stream };
}

/** It outlasts an election, a reconnect and the restart of a server (ms). */
const timeout: DurationMs = 30_000;

const runStates: Readonly<Record<Handover['state'], RunState>> = {
  running: 'running',
  takingBack: 'cancelling',
  interrupted: 'interrupted',
  stopped: 'stopped',
  done: 'done',
  takenBack: 'cancelled',
  abandoned: 'cancelled',
};

/** Supplies the runner with one handover's record and steps. */
export class HandoverRun {
  readonly runner: Runner;
  #record: HandoverRecord;
  #progress: Handover['progress'] = null;
  /** Why the latest step has stopped. */
  #trouble: HandoverError | null = null;
  /** What it was doing when it stopped. */
  #goesOnAs: ActiveState = 'running';
  /** The first entry in the audit log, which is opened before anything is saved. */
  #entry: OpenEntry | null = null;
  readonly #stopped = new AbortController();

  /** A record that the service has left running waits for a person, unless applications are waiting for it. */
  constructor(
    private readonly host: HandoverHost,
    record: HandoverRecord,
    isNew = false,
  ) {
    const waits = !isNew && record.state === 'running' && !holdsApplications(record);
    this.#record = waits ? { ...record, state: 'interrupted' } : record;
    const kind: RunKind = {
      step: (signal) => this.#step(signal),
      undo: (signal) => this.#undo(signal),
      progress: () => ({ done: this.#record.step, of: this.#record.steps.length }),
      save: () => this.#saveStep(),
      onStop: (signal) => this.#onStop(signal),
      mustRevert: () => keepsWaiting(this.#record),
      revert: async (signal) => ((await this.#tryAgain(signal)) ? this.#goesOnAs : null),
      onState: (state) => this.#onState(state),
      onStart: (person) => {
        const entry = this.#entry ?? this.#openEntry(person ?? record.person);
        this.#entry = null;
        return () => void entry.end(this.#ending());
      },
    };
    this.runner = new Runner(
      kind,
      { clock: host.deps.clock, signal: this.#stopped.signal },
      runStates[this.#record.state],
    );
  }

  get record(): HandoverRecord {
    return this.#record;
  }

  get shown(): Handover {
    return shownOf(this.#record, this.#progress);
  }

  /** Resolves once the handover is in the audit log and on disk, and goes on from there. */
  async start(): HandoverAttempt {
    const entry = (this.#entry = this.#openEntry(this.#record.person));
    const reason = await entry.refusal;
    if (reason === null && (await this.#save({}))) {
      this.restart();
      return ok(undefined);
    }
    await entry.end({ outcome: { kind: 'aborted', reason: reason ?? 'auditNotSaved' } });
    return err(reason === null ? { kind: 'notSaved' } : { kind: 'request', failure: { kind: 'notSent', reason } });
  }

  restart(person?: string, state?: ActiveState): void {
    this.runner.start(person, state).catch(this.host.onError);
  }

  /** `false`: it does not allow this now. */
  async control(control: HandoverControl, person: string): Promise<boolean> {
    if (!controlsOf(this.#record).includes(control)) return false;
    await this.runner.settle();
    // Another person may have been quicker.
    if (!controlsOf(this.#record).includes(control)) return false;
    if (control === 'abandon') this.#note({ state: 'abandoned' });
    if (control === 'abandon' || this.#record.state === 'running') this.runner.cancel();
    else this.restart(person, control === 'resume' ? 'running' : 'cancelling');
    await this.#save({});
    return true;
  }

  /** Ends the work where it is, because the session ends. What is on disk lets the next one go on. */
  stop(): void {
    this.#stopped.abort();
  }

  async #step(signal: AbortSignal): Promise<StepOutcome> {
    const { step, steps: all } = this.#record;
    if (!(await this.#succeeds(this.#nextStep(), signal))) return 'stopped';
    if (step === all.length - 1 && this.#record.kind === 'convert') await this.host.handOn(this.#record);
    // A step that is being taken back does not count, and neither does one that the next session has to repeat.
    if (this.runner.state === 'running') this.#note({ step: step + 1 });
    return step === all.length - 1 ? 'done' : 'more';
  }

  async #undo(signal: AbortSignal): Promise<StepOutcome> {
    if (!(await this.#succeeds(takeBack, signal))) return 'stopped';
    return this.#record.isReturning ? 'more' : 'done';
  }

  async #succeeds(step: Step, signal: AbortSignal): Promise<boolean> {
    // What remains if the step has a bug.
    this.#trouble = { kind: 'request', failure: { kind: 'unreadable' } };
    const outcome = await this.#take(step, signal);
    if (!outcome.ok) this.#trouble = outcome.error;
    return outcome.ok;
  }

  async #saveStep(): Promise<boolean> {
    const isSaved = await this.#save({});
    if (!isSaved) this.#trouble = { kind: 'notSaved' };
    return isSaved;
  }

  /** Before the switch, applications need not wait for a person. */
  async #onStop(signal: AbortSignal): Promise<void> {
    const isRunning = this.#record.state === 'running';
    this.#goesOnAs = isRunning || this.#trouble?.kind === 'switched' ? 'running' : 'cancelling';
    const record = { ...this.#record, state: 'stopped' } as const;
    if (isRunning && holdsApplications(record) && isBeforeSwitch(record)) await this.#take(reopen, signal);
  }

  #onState(state: RunState): void {
    const own = isOver(this.#record) ? this.#record.state : handoverStates.find((one) => runStates[one] === state);
    invariant(own !== undefined, 'a handover cannot be paused');
    this.#note({ state: own, trouble: state === 'stopped' ? this.#trouble : null });
  }

  /** Tries to serve the applications that wait for a stopped handover. Resolves with whether it can go on. */
  async #tryAgain(signal: AbortSignal): Promise<boolean> {
    const { trouble } = this.#record;
    let step = isBeforeSwitch(this.#record) ? awaitReplicas : this.#nextStep();
    if (mustReopen(this.#record)) {
      const reopened = await this.#take(reopen, signal);
      if (reopened.ok) await this.#save({});
      if (reopened.ok || reopened.error.kind !== 'switched') return false;
      step = this.#nextStep();
    }
    // A second copy refuses publishers again, so it is not repeated for a cause that lasts.
    if (step === awaitReplicas && trouble !== null && !mayPass(trouble)) return false;
    return (await this.#save({})) && (await this.#take(step, signal)).ok;
  }

  #nextStep(): Step {
    const name = this.#record.steps[this.#record.step]?.name;
    invariant(name !== undefined, 'an unfinished handover has a next step');
    return steps[name];
  }

  async #take(step: Step, signal: AbortSignal): HandoverAttempt {
    const { deps, siteOf, onChange } = this.host;
    const leg = this.#record.legs[currentLeg(this.#record)];
    invariant(leg !== undefined, 'each step has a leg');
    const waiting = { clock: deps.clock, signal, timeout };
    const current = () => this.#record;
    const context: HandoverContext = {
      deps,
      signal,
      get record() {
        return current();
      },
      from: new HandoverStream(siteOf(leg.from.cluster), leg.from.stream, waiting),
      to: new HandoverStream(siteOf(leg.to.cluster), leg.to.stream, waiting),
      note: (change) => void (this.#record = { ...this.#record, ...change }),
      save: async (change) => {
        if (!(await this.#save(change))) stopStep('notSaved');
      },
      report: (count, of) => void (this.#progress = { done: Math.min(count, of), of }),
    };
    try {
      return await attempt(() => step(context));
    } finally {
      this.#progress = null;
      onChange();
    }
  }

  #note(change: Partial<HandoverRecord>): void {
    this.#record = { ...this.#record, ...change };
    this.host.onChange();
  }

  async #save(change: Partial<HandoverRecord>): Promise<boolean> {
    this.#note(change);
    return !this.#stopped.signal.aborted && this.host.save(this.#record);
  }

  #openEntry(person: string): OpenEntry {
    return openEntry(actingFor(this.host.deps, person), auditedOf(this.#record));
  }

  #ending(): OperationEnding {
    const { state, trouble, kind, tally } = this.#record;
    const counted =
      kind === 'failOver' ? {} : { tally: { messages: kind === 'convert' ? tally.verified : tally.recovered } };
    return state === 'done' ? counted : { outcome: trouble === null ? stopped : failed(trouble.kind) };
  }
}
