import { useMemo, useSyncExternalStore } from 'react';
import type { JobReport, JobRequest } from '../domain/account/queries/client-queries';
import { nameInConfig } from '../domain/actions/commands/config-name';
import { streamPlace } from '../domain/base/ids';
import type { EngineClient } from './engine-client';
import { useEngine } from './engine-context';
import { followJob, type JobHandle, type JobView } from './follow-job';
import { trust } from './trust';
import { useRunAccountQuery, type RunAccountQuery } from './use-account-query';
import { useClusterKey } from './use-page-search';
import { beginWork, type WorkInProgress } from './work-in-progress';

type BoardKind = 'publishMany' | 'upload' | 'download' | 'backup' | 'restore';
type BoardOrder = Extract<JobRequest, { kind: BoardKind }>;
type ReportOf<Kind extends BoardKind> = Extract<
  JobReport,
  { kind: Kind extends 'upload' | 'download' ? 'upload' | 'download' : Kind }
>;

/** Jobs of one page by what they are about: they go on while other screens are looked at. */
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

  /** In the place of the one before. */
  start(key: string, ask: RunAccountQuery, order: BoardOrder): void {
    this.#leave(key);
    const over = beginWork(workOf(order));
    const followed = followJob(ask, order, (view) => {
      if (view.state === 'ended' || view.state === 'lost') over();
      this.set(key, view);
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

const boards = new WeakMap<EngineClient, JobBoard>();

function boardOf(engine: EngineClient): JobBoard {
  const board = boards.get(engine) ?? new JobBoard();
  boards.set(engine, board);
  return board;
}

export interface JobControl<Kind extends BoardKind> {
  readonly view: JobView<ReportOf<Kind>>;
  readonly start: (order: Extract<JobRequest, { kind: Kind }>) => void;
  /** Asks it to end. */
  readonly stop: () => void;
  /** Forgets what came of it. */
  readonly clear: () => void;
}

/** A job of that kind about `about`; it goes on when the screen is left, and is found again when it is come back to. */
export function useJob<Kind extends BoardKind>(kind: Kind, about: string): JobControl<Kind> {
  const ask = useRunAccountQuery();
  const board = boardOf(useEngine());
  // Streams of one name are in several clusters, and the page may go from one to the other.
  const key = `${kind} ${useClusterKey()} ${about}`;
  const view = useSyncExternalStore(board.subscribe, () => board.view(key));
  return useMemo(
    () => ({
      // A key holds jobs of one kind only: that of its first word.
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
