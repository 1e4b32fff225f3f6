import { add, approximate, compare, type Count, type Limit } from '#domain/base/count.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ReportedStreamConfig, SourceFacts, StreamState } from '#domain/replies/jsz.ts';
import { isStuck, type Leadership } from '#domain/cluster/raft/leadership.ts';
import type { Quorum } from '#domain/cluster/raft/quorum.ts';
import type { HealthMark, ReplicaModel, ServerHealth, StreamModel } from './cluster-model.ts';
import { lacksMessages } from './marks.ts';
import { upstreamStalledAfter } from './upstream-silence.ts';

/** The health of a stream's replicas. */
export type StreamHealth =
  | 'healthy'
  | 'catchingUp'
  /** Degraded: a replica is missing or not responding, but the rest have quorum. */
  | 'reduced'
  | 'electing'
  /** Enough replicas respond, but there has been no leader for longer than an election takes. */
  | 'leaderless'
  | 'noQuorum'
  /** Unavailable: every known replica is on a server that is not responding or does not run the stream. */
  | 'unreachable'
  | 'unknown';

/** Whether a stream takes in messages, apart from the health of its replicas. */
export type IntakeStatus =
  | 'open'
  /** At a limit with `discard: new`, so it rejects messages. */
  | 'full'
  /** An upstream stream has not been seen, or returns an error. */
  | 'stalled'
  | 'sealed';

/** A stream's overall status. `damaged`: a replica lacks messages that it will not fetch. */
export type Condition = StreamHealth | 'damaged' | Exclude<IntakeStatus, 'open'>;

/** Worst first. */
export const conditions: readonly Condition[] = [
  'unreachable',
  'noQuorum',
  'leaderless',
  'unknown',
  'electing',
  'full',
  'reduced',
  'damaged',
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
  damaged: 'warn',
  full: 'warn',
  leaderless: 'crit',
  noQuorum: 'crit',
  unreachable: 'crit',
  unknown: 'unknown',
};

export function conditionOf({
  health,
  intake,
  replicas,
}: Pick<StreamModel, 'health' | 'intake' | 'replicas'>): Condition {
  const own = replicas.some(lacksMessages) ? worse(health, 'damaged') : health;
  return intake === 'open' ? own : worse(own, intake);
}

export function hasHealthyReplicas({ health, replicas }: Pick<StreamModel, 'health' | 'replicas'>): boolean {
  return health === 'healthy' && !replicas.some(lacksMessages);
}

function worse(a: Condition, b: Condition): Condition {
  return conditions.indexOf(b) < conditions.indexOf(a) ? b : a;
}

export interface HealthInput {
  readonly reported: boolean;
  readonly quorum: Quorum;
  readonly leadership: Leadership;
  readonly replicas: readonly ReplicaModel[];
  readonly configured: number | null;
  readonly reconfiguring: boolean;
  /** Every replica is on a server that is known to be down. */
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
  /** As reported by the leader; empty without one. */
  readonly upstreams: readonly SourceFacts[];
  /** How long the current leader has led, since it needs a moment to contact an upstream. `null` if unknown. */
  readonly ledFor: DurationMs | null;
}

/** A stream whose configuration has not been loaded yet is assumed not to be sealed or full. */
export function intakeOf({ config, state, upstreams, ledFor }: IntakeInput): IntakeStatus {
  if (config?.sealed === true) return 'sealed';
  if (config !== null && state !== null && isFull(config, state)) return 'full';
  return upstreams.some((upstream) => isStalled(config, upstream, ledFor)) ? 'stalled' : 'open';
}

/** Whether a message of average size would be rejected. With `discard: old` it would displace others instead. */
function isFull({ discard, maxMessages, maxBytes }: ReportedStreamConfig, { messages, bytes }: StreamState): boolean {
  if (discard !== 'new') return false;
  const usual = approximate(messages) > 0 ? Math.ceil(approximate(bytes) / approximate(messages)) : 0;
  return reaches(messages, maxMessages) || reaches(add(bytes, usual), maxBytes);
}

function reaches(value: Count, limit: Limit): boolean {
  return limit !== 'unlimited' && compare(value, limit) >= 0;
}

function isStalled(config: ReportedStreamConfig | null, link: SourceFacts, ledFor: DurationMs | null): boolean {
  return link.error !== null || (link.active ?? ledFor ?? Infinity) > upstreamStalledAfter(config, link);
}

/** After starting, and during leader changes, a server reports itself unhealthy for some seconds (ms). */
const transientPeriod: DurationMs = 30_000;

/** Whether the server has reported itself unhealthy for too long to be transient. */
export function isUnhealthy(health: ServerHealth | null): health is ServerHealth {
  return health !== null && !health.ok && health.asOf - health.since >= transientPeriod;
}
