import type { JobEnd, JobId, JobReport, JobUpdate } from '#domain/account/client-queries.ts';
import type { ContentLease } from '#domain/account/content-budget.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { RunDriver, RunStatus } from '#domain/runs/run.ts';
import { sleep } from '#lib/waiting.ts';
import type { Transport } from '#transport/transport.ts';
import type { CommandDeps } from '#commands/deps.ts';

/** A job that is not read for this long (ms) is stopped: its page has lost interest in it. */
const expireAfter: DurationMs = 60_000;
/** Without an update, a read returns after this long (ms) so that the caller reads again. */
const longPollTimeout: DurationMs = 10_000;
/** Minimum time between responses (ms). Updates are batched so that the page is not flooded. */
const minResponseInterval: DurationMs = 150;
/** A report of more updates than this can be large, as that of a list of keys is. */
const bulkUpdates = 100;

/** A job's revision before its first update. */
export const firstRevision = 1;

/** What a job receives when it starts. */
export interface JobContext {
  /** Aborted to stop the job. It then ends by itself once the outcome of its in-flight requests is known. */
  readonly signal: AbortSignal;
  /** Call on every update, or once for several. */
  readonly changed: (updates?: number) => void;
  /** Resolves after this long (ms), or when the signal aborts. */
  readonly pause: (ms: DurationMs) => Promise<void>;
  /** Only the service shares out its time. */
  readonly turn?: ContentLease['turn'] | undefined;
}

interface StartedJob {
  /** Returns the updates since a revision. `upTo`: the report is partial and ends at that revision. */
  readonly report: (after: number) => { readonly report: JobReport; readonly upTo?: number };
  /**
   * Resolves at the end with the failure, or `null` if there was none. `done`: the job completed despite being stopped.
   */
  readonly run: () => Promise<AccountQueryError | 'done' | null>;
  /** The connection that the job uses. The job ends when it is lost. */
  readonly link: Transport;
}

export type JobStarter = (context: JobContext) => StartedJob;

interface RunningJob {
  report: StartedJob['report'];
  /** The revision that its page last asked from. */
  readAfter: number;
  readonly turn: JobContext['turn'];
  readonly stop: (end: JobEnd) => void;
  readonly news: Set<() => void>;
  revision: number;
  end: JobEnd | null;
  answeredAt: number;
  cancelUnread: () => void;
}

/** One page's long-running operations. Each job has an id, reports its progress when read, and can be stopped. */
export class Jobs {
  readonly #clock: CommandDeps['clock'];
  readonly #jobs = new Map<JobId, RunningJob>();
  #last: JobId;

  /** `closed`: aborted when the page is gone, which stops all jobs. */
  constructor(clock: CommandDeps['clock'], closed: AbortSignal) {
    this.#clock = clock;
    // A page that has reconnected still knows the ids of the jobs it lost, and must not stop a new job with one.
    this.#last = Math.floor(clock.now());
    closed.addEventListener('abort', () => {
      for (const id of this.#jobs.keys()) this.#drop(id);
    });
  }

  start(begin: JobStarter, list?: (driver: RunDriver, report: JobReport) => void, turn?: ContentLease['turn']): JobId {
    this.#last += 1;
    const id = this.#last;
    const abort = new AbortController();
    const state: { end: JobEnd } = { end: { kind: 'done' } };
    const stop = (end: JobEnd) => {
      if (abort.signal.aborted) return;
      state.end = end;
      abort.abort();
    };
    const news = new Set<() => void>();
    const changed = (updates = 1) => {
      job.revision += updates;
      for (const notify of [...news]) notify();
    };
    const begun = begin({ signal: abort.signal, changed, pause: (ms) => sleep(this.#clock, ms, abort.signal), turn });
    const job: RunningJob = {
      report: begun.report,
      readAfter: 0,
      turn,
      stop,
      news,
      revision: firstRevision,
      end: null,
      answeredAt: 0,
      cancelUnread: () => undefined,
    };
    this.#jobs.set(id, job);
    this.#expect(id, job);
    const report = () => job.report(job.revision).report;
    const status = (): RunStatus => ({
      state: job.end ? 'done' : abort.signal.aborted ? 'cancelling' : 'running',
      progress: progressOf(report()),
    });
    list?.({ status, cancel: () => stop({ kind: 'stopped' }) }, report());
    const undo = begun.link.onState((link) => {
      if (link !== 'live' && link !== 'stale') stop({ kind: 'failed', failure: { kind: 'connectionLost' } });
    });
    void begun
      .run()
      .catch((): AccountQueryError => ({ kind: 'unreadable' }))
      .then((failure) => {
        undo();
        // Lets go of what the job holds, such as a body or keys, which no budget counts any more.
        const last = { report: job.report(job.readAfter).report };
        job.report = () => last;
        if (failure === 'done') job.end = { kind: 'done' };
        else job.end = abort.signal.aborted || failure === null ? state.end : { kind: 'failed', failure };
        changed();
      });
    return id;
  }

  /** `null`: there is no such job, or it expired because it was not read. */
  async read(id: JobId, after: number, signal: AbortSignal): Promise<JobUpdate | null> {
    const job = this.#jobs.get(id);
    if (job === undefined) return null;
    this.#expect(id, job);
    job.readAfter = after;
    if (job.revision <= after && job.end === null) await this.#wait(job, longPollTimeout, signal, () => true);
    const rest = job.end === null ? job.answeredAt + minResponseInterval - this.#clock.now() : 0;
    if (rest > 0) await this.#wait(job, rest, signal, () => job.end !== null);
    if (job.turn && job.revision - after > bulkUpdates) await job.turn();
    const { revision, end } = job;
    const { report, upTo = revision } = job.report(after);
    // The rest of a partial report follows at once.
    if (upTo === revision) job.answeredAt = this.#clock.now();
    return { revision: upTo, report, end: upTo === revision ? end : null };
  }

  /** Resolves when the job has ended, also if its page is gone by then. `null`: there is no such job. */
  async lastUpdate(id: JobId): Promise<JobUpdate | null> {
    const job = this.#jobs.get(id);
    if (job === undefined) return null;
    await new Promise<void>((resolve) => {
      const check = () => {
        if (job.end !== null) resolve();
      };
      job.news.add(check);
      check();
    });
    return { revision: job.revision, report: job.report(job.revision).report, end: job.end };
  }

  stop(id: JobId): void {
    this.#jobs.get(id)?.stop({ kind: 'stopped' });
  }

  #expect(id: JobId, job: RunningJob): void {
    job.cancelUnread();
    job.cancelUnread = this.#clock.after(expireAfter, () => this.#drop(id));
  }

  #drop(id: JobId): void {
    this.#jobs.get(id)?.cancelUnread();
    this.stop(id);
    this.#jobs.delete(id);
  }

  /** Ends early at an update after which `isDue` holds. */
  async #wait(job: RunningJob, ms: DurationMs, signal: AbortSignal, isDue: () => boolean): Promise<void> {
    const updated = new AbortController();
    const wake = () => isDue() && updated.abort();
    job.news.add(wake);
    await sleep(this.#clock, ms, AbortSignal.any([signal, updated.signal]));
    job.news.delete(wake);
  }
}

function progressOf(report: JobReport): RunStatus['progress'] {
  if (report.kind === 'publishMany') return { done: report.sent, of: report.count };
  if (report.kind === 'backup') return { done: report.unpacked, of: approximate(report.holding?.bytes ?? 0) };
  return 'bytes' in report ? { done: report.bytes, of: report.size } : { done: 0, of: 0 };
}
