import * as v from 'valibot';
import { resumePeerChange } from '#commands/peer-change/resume.ts';
import { bulkCommand } from '#domain/actions/bulk/bulk.ts';
import { accountId } from '#domain/base/ids.ts';
import {
  isBulk,
  isHandover,
  isJob,
  phaseOfRun,
  type Run,
  type RunDriver,
  type RunStep,
  type RunTask,
} from '#domain/runs/run.ts';
import type { SessionHistory } from '#engine/modules/history/module.ts';
import type { RunsModule } from '#engine/modules/runs/module.ts';
import { mebibyte, saved } from './history-format.ts';

const { time, count, server, domain, stream, kind } = saved;
const account = v.pipe(v.string(), v.transform(accountId));
const choices = v.object({
  system: v.string(),
  account,
  domain,
  replicas: count,
  prefix: v.string(),
  skipped: v.pipe(v.array(v.string()), v.readonly()),
});

const stepStates = {
  waiting: { kind: 'waiting' },
  verified: { kind: 'verified', leader: null },
  skipped: { kind: 'skipped' },
  unknown: { kind: 'stopped', why: { kind: 'interrupted' } },
} as const;

const savedRun = v.object({
  id: v.string(),
  task: v.variant('kind', [
    v.object({ kind: v.picklist(['streamStepDown', 'streamPurge', 'streamDelete', 'spread']) }),
    v.object({ kind: v.literal('streamScale'), replicas: count }),
    v.object({ kind: v.picklist(['streamPeerRemove', 'streamMove', 'evacuation']), server }),
    v.object({ kind: v.literal('leaders'), server: v.nullable(server) }),
    v.object({ kind: v.literal('maintenance'), server: v.nullable(server), search: v.record(v.string(), v.string()) }),
    v.object({ kind: v.literal('streamingMove'), choices }),
    v.object({ kind: v.literal('peerChange'), stream }),
    v.object({
      kind: v.literal('verification'),
      streams: v.pipe(v.array(stream), v.readonly()),
      movesLeaders: v.boolean(),
    }),
    v.object({
      kind: v.literal('resend'),
      streams: v.pipe(v.array(stream), v.readonly()),
      target: v.nullable(
        v.variant('kind', [
          kind('original', {}),
          kind('subject', { subject: v.string() }),
          kind('header', { name: v.string() }),
        ]),
      ),
      isDirect: v.boolean(),
      removesOriginals: v.boolean(),
      rate: v.nullable(count),
    }),
  ]),
  account: v.nullable(account),
  person: v.nullable(v.string()),
  byTenant: v.boolean(),
  startedAt: time,
  state: v.picklist(['paused', 'stopped', 'interrupted']),
  progress: v.object({ done: count, of: count }),
  /** Of a bulk action. Leaders and spreading are planned anew from the cluster's state. */
  steps: v.array(v.tuple([stream, v.picklist(['waiting', 'verified', 'skipped', 'unknown'])])),
});
type SavedRun = v.InferOutput<typeof savedRun>;

/** The unfinished runs. No confirmed plan is saved, so nothing can be sent without being confirmed again. */
export const runsPart = { name: 'runs', maxBytes: 8 * mebibyte, head: v.null(), item: savedRun };

/** Those of tenants come last, where the file may be cut. */
export function* savedRuns(runs: RunsModule): Generator<SavedRun> {
  const all = [...runs.rows.values()].sort((a, b) => Number(a.byTenant) - Number(b.byTenant));
  for (const { id, task, state, account, person, byTenant, startedAt, progress } of all) {
    if (phaseOfRun({ state }) === 'over' || isJob(task) || isHandover(task)) continue;
    // One that has stopped and has nothing to put back cannot be resumed.
    if (task.kind === 'peerChange' && state === 'stopped' && runs.holderOf(task.stream)?.id !== id) continue;
    const steps = isBulk(task) ? runs.stepsOf(id).flatMap(savedStep) : [];
    const kept = state === 'paused' || state === 'stopped' ? state : 'interrupted';
    yield { id, task, account, person, byTenant, startedAt, progress, steps, state: kept };
  }
}

/** Changes with all that must be on disk before a run goes on, such as which steps are under way. */
export function statesOf(runs: RunsModule): string {
  const stepsOf = ({ id, task }: Run) => (isBulk(task) ? runs.stepsOf(id).map(({ state }) => state.kind) : []);
  return [...runs.rows.values()].map((run) => [run.id, run.state, stepsOf(run)]).join();
}

function savedStep({ command, state }: RunStep): SavedRun['steps'] {
  if (!('stream' in command)) return [];
  if (state.kind === 'verified' || state.kind === 'skipped') return [[command.stream, state.kind]];
  const mayBeSent =
    state.kind === 'running' || (state.kind === 'stopped' && ['notVerified', 'interrupted'].includes(state.why.kind));
  return [[command.stream, mayBeSent ? 'unknown' : 'waiting']];
}

export function restoreRuns({ runs, maintenance, actions, onError }: SessionHistory, items: readonly SavedRun[]): void {
  for (const { id, state, progress, steps, ...head } of items) {
    const task: RunTask = head.task;
    const driver: RunDriver = {
      status: () => ({ state, progress }),
      steps: isBulk(task)
        ? steps.map(([key, was]) => ({ command: bulkCommand(task, key), state: stepStates[was] }))
        : [],
      holds: () => (task.kind === 'peerChange' ? [task.stream] : []),
      cancel: () => (task.kind === 'maintenance' ? maintenance.cancel(task) : undefined),
    };
    if (runs.find(task)) continue;
    runs.add(head, driver, id);
    const run = runs.rows.get(id);
    if (run === undefined || task.kind !== 'peerChange') continue;
    actions
      .commands()
      .then((commands) => (commands ? resumePeerChange(commands.pipeline, run, task.stream) : undefined))
      .catch(onError);
  }
}
