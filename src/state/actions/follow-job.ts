import type { JobEnd, JobId, JobReport, JobRequest, JobUpdate } from '#domain/account/client-queries.ts';
import type { AccountQueryError } from '#domain/account/queries.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { RunAccountQuery } from '#state/account/use-account-query.ts';

/** A job's state, as a screen shows it. */
export type JobView<Report extends JobReport = JobReport> =
  | { readonly state: 'idle' }
  | { readonly state: 'starting' }
  | { readonly state: 'running'; readonly report: Report }
  | { readonly state: 'ended'; readonly report: Report; readonly end: JobEnd }
  /** The job did not start, or stopped reporting: the engine is gone, or the job expired unread. */
  | { readonly state: 'lost'; readonly report: Report | null; readonly failure: AccountQueryError | OpError | null };

/** Why the job failed or was lost. `null`: it did neither, or the reason is unknown. */
export function failureOf(view: JobView): AccountQueryError | OpError | null {
  if (view.state === 'lost') return view.failure;
  return view.state === 'ended' && view.end.kind === 'failed' ? view.end.failure : null;
}

/** Controls for a job that is being followed. */
export interface JobHandle {
  /** Asks the job to stop. Its last update contains the outcome. */
  stop(): void;
  /** Stops the job and ignores further updates. */
  leave(): void;
}

/** Starts a job and reports each of its updates until it ends. */
export function followJob(
  ask: RunAccountQuery,
  order: JobRequest,
  onUpdate: (view: JobView, update: JobUpdate | null) => void,
): JobHandle {
  const left = new AbortController();
  const state: { id: JobId | null } = { id: null };
  const isLeft = () => left.signal.aborted;
  let isStopped = false;
  const stop = () => {
    isStopped = true;
    if (state.id !== null) void ask('stopJob', state.id);
  };

  async function follow(): Promise<void> {
    onUpdate({ state: 'starting' }, null);
    const started = await ask('startJob', order);
    if (!started.ok) {
      if (!isLeft()) onUpdate({ state: 'lost', report: null, failure: started.error }, null);
      return;
    }
    const id = started.value;
    state.id = id;
    // The job was stopped before it had an id.
    if (isStopped) stop();
    let last: JobReport | null = null;
    for (let after = 0; !isLeft();) {
      const answer = await ask('readJob', { job: id, after }, left.signal);
      if (isLeft()) return;
      if (!answer.ok || answer.value === null) {
        onUpdate({ state: 'lost', report: last, failure: answer.ok ? null : answer.error }, null);
        return;
      }
      const { report, end, revision } = answer.value;
      last = report;
      after = revision;
      onUpdate(end === null ? { state: 'running', report } : { state: 'ended', report, end }, answer.value);
      if (end !== null) return;
    }
  }

  void follow();
  return {
    stop,
    leave: () => {
      if (isLeft()) return;
      left.abort();
      stop();
    },
  };
}
