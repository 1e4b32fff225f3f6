import { useMemo, useSyncExternalStore } from 'react';
import type { JobReport, JobRequest } from '../../domain/account/queries/client-queries';
import type { Outcome } from '../../domain/actions/commands/command';
import { nameInConfig } from '../../domain/actions/commands/config-name';
import { streamPlace } from '../../domain/base/ids';
import { ok, type Result } from '../../lib/result';
import { onHolderChange } from '../../lib/storage';
import { useRunAccountQuery, type RunAccountQuery } from '../account/use-account-query';
import type { EngineClient } from '../engine/engine-client';
import { useEngine } from '../engine/engine-context';
import { trust } from '../engine/trust';
import { useClusterKey } from '../use-page-search';
import { followJob, type JobHandle, type JobView } from './follow-job';
import { announceAction } from './own-actions';
import { beginWork, type WorkInProgress } from './work-in-progress';

type BoardKind = 'publishMany' | 'upload' | 'download' | 'backup' | 'restore';
type BoardOrder = Extract<JobRequest, { kind: BoardKind }>;
type ReportOf<Kind extends BoardKind> = Extract<
  JobReport,
  { kind: Kind extends 'upload' | 'download' ? 'upload' | 'download' : Kind }
>;

/** A page's jobs, keyed by their target. They keep running while other screens are shown. */
class JobBoard {
  readonly #views = new Map<string, JobView>();
  readonly #followed = new Map<string, { readonly followed: JobHandle; readonly over: () => void }>();
  readonly #listeners = new Set<() => void>();

  view(key: string): JobView {
    return this.#views.get(key) ?? idle;
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  set(key: string, view: JobView): void {
    this.#views.set(key, view);
    for (const listener of this.#listeners) listener();
  }

  /** Replaces the previous job with the same key. */
  start(key: string, ask: RunAccountQuery, order: BoardOrder): void {
    this.#leave(key);
    const endWork = beginWork(workOf(order));
    let tell: (view: JobView) => void;
    const last = new Promise<JobView>((resolve) => (tell = resolve));
    const over = () => {
      endWork();
      tell(this.view(key));
    };
    if (order.kind === 'restore') announceAction(order.args.plan.command, last.then(endingOf));
    const followed = followJob(ask, order, (view) => {
      this.set(key, view);
      if (view.state === 'ended' || view.state === 'lost') over();
    });
    this.#followed.set(key, { followed, over });
  }

  clear(key: string): void {
    this.#leave(key);
    this.set(key, idle);
  }

  #leave(key: string): void {
    const before = this.#followed.get(key);
    before?.followed.leave();
    before?.over();
    this.#followed.delete(key);
  }

  stop(key: string): void {
    this.#followed.get(key)?.followed.stop();
  }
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

let boards = new WeakMap<EngineClient, JobBoard>();
onHolderChange(() => (boards = new WeakMap()));

function boardOf(engine: EngineClient): JobBoard {
  const board = boards.get(engine) ?? new JobBoard();
  boards.set(engine, board);
  return board;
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
  const board = boardOf(useEngine());
  // Several clusters may have a stream of the same name, and the page may switch between them.
  const key = `${kind} ${useClusterKey()} ${about}`;
  const view = useSyncExternalStore(board.subscribe, () => board.view(key));
  return useMemo(
    () => ({
      // A key holds only jobs of the kind that it starts with.
      view: trustKind<Kind>(view),
      start: (order) => board.start(key, ask, order),
      stop: () => board.stop(key),
      clear: () => board.clear(key),
    }),
    [ask, board, key, view],
  );
}

function trustKind<Kind extends BoardKind>(view: JobView): JobView<ReportOf<Kind>> {
  return trust<JobView<ReportOf<Kind>>>(view);
}
