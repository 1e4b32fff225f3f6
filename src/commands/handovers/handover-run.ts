import { failed, stopped, type OperationEnding } from '#contract/audit-rule.ts';
import type { AuditedOperation } from '#domain/actions/audit/operation.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { controlsOf, currentLeg, holdsApplications, isBeforeSwitch } from '#domain/handovers/course.ts';
import type { Handover, HandoverControl, HandoverStep, HandoverTrouble } from '#domain/handovers/handover.ts';
import { keepsWaiting, mustReopen, shownOf, type HandoverRecord } from '#domain/handovers/record.ts';
import { invariant } from '#lib/invariant.ts';
import { err, ok } from '#lib/result.ts';
import { sleep } from '#lib/waiting.ts';
import { openEntry, type OpenEntry } from '#commands/audit/operation-entry.ts';
import type { PipelineDeps } from '#commands/deps.ts';
import { actingFor } from '#commands/interlock/audited.ts';
import { mirrorAgain, recoverMessages } from './come-back-steps.ts';
import { pauseConsumers, placeConsumers, resumeConsumers } from './consumer-steps.ts';
import { HandoverStream } from './handover-stream.ts';
import { deleteOriginal, keepOriginal } from './last-steps.ts';
import type { HandoverSite } from './site.ts';
import { copyBySnapshot } from './snapshot-step.ts';
import { attempt, mayPass, stopStep, type HandoverAttempt } from './step-error.ts';
import type { Step, HandoverContext } from './step.ts';
import { closeOriginal, copyByMirror, detachMirror, openCopy, verifyCopy } from './stream-steps.ts';
import { awaitReplicas, reopen, takeBack } from './take-back.ts';

export interface HandoverHost {
  readonly deps: PipelineDeps;
  readonly siteOf: (cluster: string | null) => HandoverSite;
  /** Resolves with whether the record is on disk. */
  readonly save: (record: HandoverRecord) => Promise<boolean>;
  readonly onChange: () => void;
  readonly onError: (error: unknown) => void;
}

const steps: Readonly<Record<HandoverStep['name'], Step>> = {
  mirror: copyByMirror,
  snapshot: copyBySnapshot,
  verify: verifyCopy,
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

/** How soon a stopped handover that keeps applications waiting tries again (ms). */
const retryPeriod: DurationMs = 3000;

/** Takes one handover through its steps. */
export class HandoverRun {
  #record: HandoverRecord;
  #progress: Handover['progress'] = null;
  #step = new AbortController();
  /** Ends the attempts that a stopped handover makes by itself. */
  #retries = new AbortController();
  /** What it was doing when it stopped. */
  #goesOnAs: Handover['state'] = 'running';
  #work: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(
    private readonly host: HandoverHost,
    record: HandoverRecord,
  ) {
    this.#record = record;
  }

  get record(): HandoverRecord {
    return this.#record;
  }

  get shown(): Handover {
    return shownOf(this.#record, this.#progress);
  }

  /** Resolves once the handover is in the audit log and on disk, and goes on from there. */
  async start(): HandoverAttempt {
    const entry = this.#openEntry(this.#record.person);
    const reason = await entry.refusal;
    const saved =
      reason === null ? await this.#save({}) : err({ kind: 'request', failure: { kind: 'notSent', reason } } as const);
    if (saved.ok) this.#drive(entry);
    else await entry.end({ outcome: { kind: 'aborted', reason: reason ?? 'auditNotSaved' } });
    return saved;
  }

  /** After a restart of the service, it waits for a person, unless applications are waiting for it. */
  restart(): void {
    const { state, person } = this.#record;
    if (state === 'takingBack' || (state === 'running' && holdsApplications(this.#record)))
      this.#drive(this.#openEntry(person));
    else if (state === 'running') this.#note({ state: 'interrupted' });
    else this.#drive(null);
  }

  /** `false`: it does not allow this now. */
  async control(control: HandoverControl, person: string): Promise<boolean> {
    if (!controlsOf(this.#record).includes(control)) return false;
    if (this.#record.state !== 'running') {
      this.#retries.abort();
      await this.#work;
      // Another person may have been quicker.
      if (!controlsOf(this.#record).includes(control)) return false;
    }
    const isRunning = this.#record.state === 'running';
    const states = { resume: 'running', takeBack: 'takingBack', abandon: 'abandoned' } as const;
    this.#note({ state: states[control], trouble: null });
    if (isRunning) this.#step.abort();
    else if (control !== 'abandon') this.#drive(this.#openEntry(person));
    await this.#save({});
    return true;
  }

  /** Ends the work where it is, because the session ends. What is on disk lets the next one go on. */
  stop(): void {
    this.#isStopped = true;
    this.#step.abort();
    this.#retries.abort();
  }

  /** `first`: the audit entry of the steps that are due now. */
  #drive(first: OpenEntry | null): void {
    this.#retries = new AbortController();
    const { signal } = this.#retries;
    const work = async () => {
      if (first !== null) await this.#takeAudited(first);
      while (await this.#retry(signal)) {
        this.#note({ state: this.#goesOnAs, trouble: null });
        await this.#takeAudited(this.#openEntry(this.#record.person));
      }
    };
    this.#work = work().catch(this.host.onError);
  }

  async #takeAudited(entry: OpenEntry): Promise<void> {
    await this.#takeSteps().catch((error: unknown) => {
      this.host.onError(error);
      return this.#save({ state: 'stopped', trouble: { kind: 'request', failure: { kind: 'unreadable' } } });
    });
    void entry.end(this.#ending());
  }

  async #takeSteps(): Promise<void> {
    while (this.#isActive()) {
      const { state, step } = this.#record;
      const outcome = await this.#take(state === 'takingBack' ? takeBack : this.#nextStep());
      if (this.#isStopped) return;
      // A person has asked to take it back, which has cut this step short.
      if (state === 'running' && this.#record.state === 'takingBack') continue;
      const isLast = step === this.#record.steps.length - 1;
      const next = state === 'running' ? { step: step + 1, ...(isLast && { state: 'done' as const }) } : {};
      const saved = outcome.ok ? await this.#save(next) : outcome;
      if (!saved.ok && this.#isActive()) await this.#halt(saved.error);
    }
  }

  #isActive(): boolean {
    return !this.#isStopped && (this.#record.state === 'running' || this.#record.state === 'takingBack');
  }

  /** Before the switch, applications need not wait for a person. */
  async #halt(trouble: HandoverTrouble): Promise<void> {
    this.#goesOnAs = trouble.kind === 'switched' ? 'running' : this.#record.state;
    const record = { ...this.#record, state: 'stopped' } as const;
    if (this.#record.state === 'running' && holdsApplications(record) && isBeforeSwitch(record))
      await this.#take(reopen);
    if (!this.#isStopped) await this.#save({ state: 'stopped', trouble });
  }

  /** Tries to serve the applications that wait for a stopped handover. Resolves with whether it can go on. */
  async #retry(signal: AbortSignal): Promise<boolean> {
    while (keepsWaiting(this.#record)) {
      await sleep(this.host.deps.clock, retryPeriod, signal);
      const canGoOn = !signal.aborted && (await this.#tryAgain(signal));
      if (signal.aborted) return false;
      if (canGoOn) return true;
    }
    return false;
  }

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
    return (await this.#save({})).ok && (await this.#take(step, signal)).ok;
  }

  #nextStep(): Step {
    const name = this.#record.steps[this.#record.step]?.name;
    invariant(name !== undefined, 'an unfinished handover has a next step');
    return steps[name];
  }

  async #take(step: Step, signal = (this.#step = new AbortController()).signal): HandoverAttempt {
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
      save: async (change) => void ((await this.#save(change)).ok || stopStep('notSaved')),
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

  async #save(change: Partial<HandoverRecord>): HandoverAttempt {
    this.#note(change);
    return !this.#isStopped && (await this.host.save(this.#record)) ? ok(undefined) : err({ kind: 'notSaved' });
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
