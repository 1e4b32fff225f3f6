import type { JobRequest } from '#domain/account/client-queries.ts';
import type { BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { SequenceStepState } from '#domain/actions/steps/run-steps.ts';
import { streamPlace, type AccountId, type ServerName, type StreamKey } from '#domain/base/ids.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { ResendTask } from '#domain/failures/resend.ts';
import { handoverKinds, type HandoverTask } from '#domain/handovers/handover.ts';
import type { MoveChoices } from '#domain/streaming/move/move.ts';
import type { VerificationTask } from './verification.ts';

/** Work that takes long, whichever page started it. */
export interface Run extends RunHead, RunStatus {
  readonly id: string;
  /** What can be asked of it now. It is resumed on its own screen, where its consequences are counted again. */
  readonly controls: readonly RunControl[];
}

export interface RunHead {
  readonly task: RunTask;
  /** Set if it is about this account alone, whose tenants then see it. */
  readonly account: AccountId | null;
  /** `null` without the service. */
  readonly person: string | null;
  readonly byTenant: boolean;
  readonly startedAt: LocalMs;
}

export interface RunStatus {
  readonly state: RunState;
  /** In steps, streams, messages or bytes, by its task. */
  readonly progress: { readonly done: number; readonly of: number };
}

export type RunTask =
  | BulkAction
  | VerificationTask
  | ResendTask
  | HandoverTask
  /** `server`: the one that the leaders leave; `null` balances them. */
  | { readonly kind: 'leaders'; readonly server: ServerName | null }
  | { readonly kind: 'spread' }
  | { readonly kind: 'evacuation'; readonly server: ServerName }
  /** Without a server, a rolling restart. `search`: what its page's address holds. */
  | {
      readonly kind: 'maintenance';
      readonly server: ServerName | null;
      readonly search: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'streamingMove'; readonly choices: MoveChoices }
  /** One change of a stream's peers that has outlasted its action. */
  | { readonly kind: 'peerChange'; readonly stream: StreamKey }
  | JobTask;

/** A job ends with its page, which holds its file or its messages. */
interface JobTask {
  readonly kind: Exclude<JobRequest['kind'], 'keys' | 'watch'>;
  readonly stream: StreamKey;
}

export type RunControl = 'pause' | 'cancel';

const phases = {
  running: 'active',
  /** These two last until the step that is under way has its outcome. */
  pausing: 'active',
  cancelling: 'active',
  /** For a person's next step. */
  waiting: 'idle',
  paused: 'idle',
  /** Paused by a restart of the service. */
  interrupted: 'idle',
  /** By a problem. */
  stopped: 'idle',
  done: 'over',
  cancelled: 'over',
  /** A later run has taken its place. */
  replaced: 'over',
} as const;
export type RunState = keyof typeof phases;

export const phaseOfRun = ({ state }: Pick<Run, 'state'>) => phases[state];

/** One action of a bulk action or of a move of leaders. */
export interface RunStep {
  readonly command: Command;
  readonly state: SequenceStepState;
  /** Set once the action has been started, and so has an audit entry. */
  readonly outcome?: Outcome['kind'] | 'pending';
}

/** Does the work of a run. */
export interface RunDriver {
  status(): RunStatus;
  readonly steps?: readonly RunStep[];
  /** The streams that it has to itself now. */
  readonly holds?: () => readonly StreamKey[];
  readonly pause?: ((person: string | undefined) => unknown) | undefined;
  /** It is taken back or given up on its own screen, which says what that leaves behind. */
  readonly hasOwnControls?: true;
  /** Resolves with `false` if it cannot now. A run that is idle afterwards counts as cancelled. */
  readonly cancel?: (person: string | undefined) => unknown;
}

const bulkKinds: readonly RunTask['kind'][] = [
  'streamStepDown',
  'streamScale',
  'streamPeerRemove',
  'streamMove',
  'streamPurge',
  'streamDelete',
];

export function isBulk(task: RunTask): task is BulkAction {
  return bulkKinds.includes(task.kind);
}

export function isHandover(task: RunTask): task is HandoverTask {
  return handoverKinds.some((kind) => kind === task.kind);
}

export function isJob(task: RunTask): task is JobTask {
  return 'stream' in task && task.kind !== 'peerChange' && !isHandover(task);
}

export function isStepDone({ kind }: SequenceStepState): boolean {
  return kind === 'verified' || kind === 'skipped';
}

/** The server, stream or NATS Streaming system that a task is about. Empty if there is no single one. */
export function nameOfTask(task: RunTask): string {
  if ('stream' in task) return streamPlace(task.stream).name;
  if ('choices' in task) return task.choices.system;
  return 'server' in task ? (task.server ?? '') : '';
}

/** Whether only one of the two can be under way. */
export function isSameTask(a: RunTask, b: RunTask): boolean {
  if (a.kind !== b.kind || isBulk(a) || 'streams' in a || 'stream' in a) return false;
  return a.kind === 'evacuation' || nameOfTask(a) === nameOfTask(b);
}
