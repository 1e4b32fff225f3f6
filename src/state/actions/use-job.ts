import { createStore, useStore } from 'zustand';
import { useMemo } from 'react';
import type { JobReport, JobRequest } from '#domain/account/client-queries.ts';
import type { Outcome } from '#domain/actions/commands/command.ts';
import { nameInConfig } from '#domain/actions/commands/config-name.ts';
import { streamPlace } from '#domain/base/ids.ts';
import { ok, type Result } from '#lib/result.ts';
import { onHolderChange } from '#lib/storage.ts';
import { useRunAccountQuery, type RunAccountQuery } from '#state/account/use-account-query.ts';
import { trust } from '#state/engine/trust.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { followJob, type JobHandle, type JobView } from './follow-job.ts';
import { announceAction } from './own-actions.ts';
import { beginWork, type WorkInProgress } from './work-in-progress.ts';

type BoardKind = 'publishMany' | 'upload' | 'download' | 'backup' | 'restore';
type BoardOrder = Extract<JobRequest, { kind: BoardKind }>;
type ReportOf<Kind extends BoardKind> = Extract<
  JobReport,
  { kind: Kind extends 'upload' | 'download' ? 'upload' | 'download' : Kind }
>;

/** A page's jobs, keyed by their target. They keep running while other screens are shown. */
export const jobs = createStore<
  Readonly<Record<string, { readonly view: JobView; readonly handle: JobHandle } | undefined>>
>(() => ({}));
onHolderChange(() => jobs.setState({}, true));

/** Replaces the previous job with the same key. */
function startJob(key: string, ask: RunAccountQuery, order: BoardOrder): void {
  clearJob(key);
  const endWork = beginWork(workOf(order));
  const { promise, resolve: finish } = Promise.withResolvers<JobView>();
  const last = promise.finally(endWork);
  if (order.kind === 'restore') announceAction(order.args.plan.command, last.then(endingOf));
  const leave = () => {
    followed.leave();
    finish(idle);
  };
  const handle: JobHandle = { stop: () => followed.stop(), leave };
  const followed = followJob(ask, order, (view) => {
    // After a change of the frame's person, the job is no longer theirs to see.
    if (view.state === 'starting' || jobs.getState()[key]?.handle === handle)
      jobs.setState({ [key]: { view, handle } });
    if (view.state === 'ended' || view.state === 'lost') finish(view);
  });
}

function clearJob(key: string): void {
  jobs.getState()[key]?.handle.leave();
  jobs.setState({ [key]: undefined });
}

const idle: JobView = { state: 'idle' };

/** How a restore ended. Without its last report, it may have been sent. */
function endingOf(view: JobView): Result<Pick<Outcome, 'kind'>, never> {
  if (view.state !== 'ended' || view.report.kind !== 'restore') return ok({ kind: 'notVerified' });
  return ok(view.report.outcome ?? { kind: 'aborted' });
}

function workOf({ kind, args }: BoardOrder): WorkInProgress {
  if (!('plan' in args)) {
    const { account, name } = streamPlace(args.stream);
    return { kind, name: 'name' in args ? args.name : name, account };
  }
  const { command } = args.plan;
  const isRestore = command.kind === 'streamRestore';
  return {
    kind,
    name: isRestore ? nameInConfig(command.config, 'name') : '',
    account: isRestore ? command.account : null,
  };
}

export interface JobControl<Kind extends BoardKind> {
  readonly view: JobView<ReportOf<Kind>>;
  readonly start: (order: Extract<JobRequest, { kind: Kind }>) => void;
  /** Asks the job to stop. */
  readonly stop: () => void;
  /** Discards the job's outcome. */
  readonly clear: () => void;
}

/**
 * The job of this kind for the target `about`. It keeps running when the user leaves the screen, and is still there on
 * return.
 */
export function useJob<Kind extends BoardKind>(kind: Kind, about: string): JobControl<Kind> {
  const ask = useRunAccountQuery();
  // Several clusters may have a stream of the same name, and the page may switch between them.
  const key = `${kind} ${useClusterKey()} ${about}`;
  const view = useStore(jobs, (all) => all[key]?.view ?? idle);
  return useMemo(
    () => ({
      // A key holds only jobs of the kind that it starts with.
      view: trust<JobView<ReportOf<Kind>>>(view),
      start: (order) => startJob(key, ask, order),
      stop: () => jobs.getState()[key]?.handle.stop(),
      clear: () => clearJob(key),
    }),
    [ask, key, view],
  );
}
