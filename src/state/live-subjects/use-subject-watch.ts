import { useEffect, useRef, useState } from 'react';
import type { SubjectWatchArgs, SubjectWatchReport } from '#domain/live-subjects/watch.ts';
import { emptyWatchList, withReport, type WatchList } from '#domain/live-subjects/watch-list.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { followJob, type JobHandle, type JobView } from '#state/actions/follow-job.ts';
import { trust } from '#state/engine/trust.ts';

export interface SubjectWatchState {
  readonly args: SubjectWatchArgs;
  readonly view: JobView<SubjectWatchReport>;
  readonly list: WatchList;
  /** While paused: the list as it was then. The watch itself goes on. */
  readonly paused: WatchList | null;
}

export interface SubjectWatchControl {
  /** `null` until one is started. */
  readonly watch: SubjectWatchState | null;
  readonly isRunning: boolean;
  readonly start: (args: SubjectWatchArgs) => void;
  readonly stop: () => void;
  readonly setPaused: (isPaused: boolean) => void;
}

/** One watch at a time, which ends with the component. */
export function useSubjectWatch(): SubjectWatchControl {
  const ask = useRunAccountQuery();
  const [watch, setWatch] = useState<SubjectWatchState | null>(null);
  const job = useRef<JobHandle | null>(null);
  useEffect(() => () => job.current?.leave(), []);
  const start = (args: SubjectWatchArgs) => {
    job.current?.leave();
    setWatch({ args, view: { state: 'starting' }, list: emptyWatchList, paused: null });
    job.current = followJob(ask, { kind: 'watch', args }, (any, update) => {
      // The job is a watch, and so are its reports.
      const view = trust<JobView<SubjectWatchReport>>(any);
      const listOf = (list: WatchList) => (update?.report.kind === 'watch' ? withReport(list, update.report) : list);
      setWatch((before) => before && { ...before, view, list: listOf(before.list) });
    });
  };
  return {
    watch,
    isRunning: watch?.view.state === 'starting' || watch?.view.state === 'running',
    start,
    stop: () => job.current?.stop(),
    setPaused: (isPaused) => setWatch((before) => before && { ...before, paused: isPaused ? before.list : null }),
  };
}
