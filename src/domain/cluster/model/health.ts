import { add, approximate, compare, type Count, type Limit } from '../../base/count';
import type { DurationMs, LocalMs } from '../../base/time';
import type { ReportedStreamConfig, SourceFacts, StreamState } from '../../replies/jsz';
import { isStuck, type Leadership } from '../raft/leadership';
import type { Quorum } from '../raft/quorum';
import type { HealthMark, ReplicaModel, ServerHealth, StreamModel } from './cluster-model';

/** How the copies of a stream are. */
export type StreamHealth =
  | 'healthy'
  | 'catchingUp'
  /** A copy is silent or missing, the rest still have a quorum. */
  | 'reduced'
  | 'electing'
  /** Copies enough answer, and nobody leads for longer than an election takes. */
  | 'leaderless'
  | 'noQuorum'
  /** Every known copy is on servers that do not answer, or do not run it. */
  | 'unreachable'
  | 'unknown';

/** Whether messages come in, as far as the copies allow it. */
export type IntakeStatus =
  | 'open'
  /** At a limit with `discard: new`: it refuses messages. */
  | 'full'
  /** An origin that it takes messages from is not heard, or refuses. */
  | 'stalled'
  | 'sealed';

/** What is said of a stream in a word. */
export type Condition = StreamHealth | Exclude<IntakeStatus, 'open'>;

/** The worst first. */
export const conditions: readonly Condition[] = [
  'unreachable',
  'noQuorum',
  'leaderless',
  'unknown',
  'electing',
  'full',
  'reduced',
  'stalled',
  'catchingUp',
  'sealed',
  'healthy',
];

export const conditionMark: Readonly<Record<Condition, HealthMark>> = {
  healthy: 'ok',
  sealed: 'ok',
  catchingUp: 'busy',
  stalled: 'warn',
  electing: 'busy',
  reduced: 'warn',
  full: 'warn',
  leaderless: 'crit',
  noQuorum: 'crit',
  unreachable: 'crit',
  unknown: 'unknown',
};

export function conditionOf({ health, intake }: Pick<StreamModel, 'health' | 'intake'>): Condition {
  return intake !== 'open' && conditions.indexOf(intake) < conditions.indexOf(health) ? intake : health;
}

export interface HealthInput {
  readonly reported: boolean;
  readonly quorum: Quorum;
  readonly leadership: Leadership;
  readonly replicas: readonly ReplicaModel[];
  readonly configured: number | null;
  readonly reconfiguring: boolean;
  /** Every copy is on a server that is known not to answer anybody. */
  readonly lost: boolean;
  readonly now: LocalMs;
}

export function healthOf(input: HealthInput): StreamHealth {
  const { reported, quorum, leadership, replicas, configured, reconfiguring, lost, now } = input;
  if (!reported) return lost ? 'unreachable' : 'unknown';
  if (quorum.have === null || leadership.kind === 'unknown') return 'unknown';
  if (leadership.kind === 'noQuorum') return 'noQuorum';
  if (leadership.kind === 'electing') return isStuck(leadership, now) ? 'leaderless' : 'electing';
  const voters = replicas.filter(({ role }) => role !== 'pending');
  const missing = configured !== null && quorum.of < configured && !reconfiguring;
  if (missing || quorum.have < quorum.of || voters.some(({ contact }) => contact.kind === 'lost')) return 'reduced';
  if (reconfiguring || voters.length < replicas.length) return 'catchingUp';
  if (voters.some(({ mark }) => mark === 'busy')) return 'catchingUp';
  return voters.every(({ mark }) => mark === 'ok') ? 'healthy' : 'unknown';
}

export interface IntakeInput {
  readonly config: ReportedStreamConfig | null;
  readonly state: StreamState | null;
  /** By the word of its leader; none without one. */
  readonly upstreams: readonly SourceFacts[];
  /** How long that one has led: it hears from an origin only after a moment. `null`: not known. */
  readonly ledFor: DurationMs | null;
}

/** Nothing is known to hinder a stream whose configuration was not read yet. */
export function intakeOf({ config, state, upstreams, ledFor }: IntakeInput): IntakeStatus {
  if (config?.sealed === true) return 'sealed';
  if (config !== null && state !== null && isFull(config, state)) return 'full';
  return upstreams.some((upstream) => isStalled(upstream, ledFor)) ? 'stalled' : 'open';
}

/** Would the next message of the usual size be refused? With `discard: old` it takes the place of others. */
function isFull({ discard, maxMessages, maxBytes }: ReportedStreamConfig, { messages, bytes }: StreamState): boolean {
  if (discard !== 'new') return false;
  const usual = approximate(messages) > 0 ? Math.ceil(approximate(bytes) / approximate(messages)) : 0;
  return reaches(messages, maxMessages) || reaches(add(bytes, usual), maxBytes);
}

function reaches(value: Count, limit: Limit): boolean {
  return limit !== 'unlimited' && compare(value, limit) >= 0;
}

/** A consumer of an origin sends a heartbeat each second, and is made anew after ten without one (`sourceHealthCheckInterval`). */
export const upstreamStalledAfter: DurationMs = 10_000;

function isStalled({ active, error }: SourceFacts, ledFor: DurationMs | null): boolean {
  return error !== null || (active ?? ledFor ?? Infinity) > upstreamStalledAfter;
}

/** After its start, and while leaders change, a server finds itself unhealthy for some seconds (ms). */
const transientPeriod: DurationMs = 30_000;

/** Has it said for so long that it is unhealthy that this does not pass by itself? */
export function isUnhealthy(health: ServerHealth | null): health is ServerHealth {
  return health !== null && !health.ok && health.asOf - health.since >= transientPeriod;
}
