import type { ServerName } from '#domain/base/ids.ts';
import type { DurationMs, LocalMs } from '#domain/base/time.ts';
import type { ClusterModel } from '#domain/cluster/model/cluster-model.ts';
import { reusesSequences } from '#domain/cluster/model/identity.ts';
import { damageOf, isCutShort, messagesLost, removedFrom, type Damage, type StreamWithState } from './compare.ts';
import type { HeldStream, Loss } from './loss.ts';
import { restartedHolders, type ReportingProcess } from './restarts.ts';

/** Updated in place, as there is one for every stream. */
export interface WatchedStream {
  /** Stays as it is during a doubt. */
  held: HeldStream;
  reporter: ReportingProcess | null;
  /** Whether its latest report showed it without a leader. */
  isLeaderless: boolean;
  readonly knownSince: LocalMs;
  /** When messages were last seen to be removed from it. */
  removedAt: LocalMs | null;
  doubt: Doubt | null;
  /** When a server was last known to have its files without running it, or might still have. */
  onDiskAt?: LocalMs | undefined;
  /** The servers that had them then. */
  keepers?: readonly ServerName[] | undefined;
  /** Set for a stream in the memory of one server. Of its messages, only these count: a consumer has yet to get them. */
  unread?: number | undefined;
}

interface Doubt extends Pick<Loss, 'messages' | 'isPartial'> {
  readonly damage: Damage;
  /** Since when it has been certain. `null`: the stream has no leader to ask. */
  readonly since: LocalMs | null;
  /** Of the latest evidence. */
  readonly asOf: LocalMs;
  /** The servers whose restart would explain it. */
  readonly servers: readonly ServerName[];
}

/** A server deletes unassigned streams 30 s after its start, and it may take a minute more until Conclave is sure. */
const afterStart: DurationMs = 180_000;
/** An application that has deleted messages this recently may delete more, in an account whose requests are not heard. */
const removalPause: DurationMs = 600_000;
/** A start time is derived from a reply, and so is late by that reply's delay (ms). */
const startTimeError: DurationMs = 2000;

export function watch(held: HeldStream): WatchedStream {
  const removedAt = removedFrom(held.state) > 0 ? held.lastSeen : null;
  return { held, reporter: null, isLeaderless: false, knownSince: held.lastSeen, removedAt, doubt: null };
}

export function advance(
  watched: WatchedStream,
  held: HeldStream,
  reporter: ReportingProcess,
  unread: number | undefined,
): void {
  if (removedFrom(held.state) > removedFrom(watched.held.state)) watched.removedAt = held.lastSeen;
  watched.held = held;
  watched.onDiskAt = watched.keepers = undefined;
  watched.unread = unread;
  if (watched.reporter?.id !== reporter.id) watched.reporter = reporter;
}

/** `null`: the stream continues from what it held. */
export function doubtAbout(watched: WatchedStream, stream: StreamWithState, asOf: LocalMs, now: LocalMs): Doubt | null {
  const { held, removedAt, doubt } = watched;
  const { state, config, group } = stream;
  // New messages may have overtaken the old ones since, which hides the damage.
  if (doubt?.isPartial) return { ...doubt, asOf };
  const damage = damageOf(held, stream, now);
  const isUsual = removedAt !== null && held.lastSeen - removedAt < removalPause && state.lost <= held.state.lost;
  if (damage === null || (damage === 'thinned' && isUsual)) return null;
  const isCertain = group.leadership.kind === 'led' && (damage !== 'thinned' || config !== null);
  return {
    damage,
    since: isCertain ? (doubt?.since ?? now) : null,
    asOf: damage === 'replaced' ? now : asOf,
    servers: doubt?.servers ?? [],
    messages: messagesLost(held, damage, state, now),
    isPartial: isCertain && isCutShort(held.state, state) && reusesSequences(held.state, state),
  };
}

export function gone({ held, doubt }: WatchedStream, now: LocalMs): Doubt {
  const messages = messagesLost(held, 'gone', null, now);
  if (doubt?.damage === 'gone') return { ...doubt, asOf: now };
  return { damage: 'gone', since: now, asOf: now, servers: [], messages, isPartial: false };
}

export function isDropped(damage: Damage): boolean {
  return damage === 'gone' || damage === 'replaced';
}

/**
 * Adds the servers that restarted between the last sound report and the damage. No request rewinds a stream, so one
 * restart is enough for that. Anything else that a stream's majority was there to see, somebody has asked for.
 */
export function withRestarts(model: ClusterModel, { held, reporter }: WatchedStream, doubt: Doubt): Doubt {
  const period = [held.lastSeen, (doubt.since ?? model.now) + startTimeError] as const;
  const { servers, isHalf } = restartedHolders(model, held, period, reporter);
  const isCause = isHalf || doubt.damage === 'rewound';
  return isCause && servers.length > doubt.servers.length ? { ...doubt, servers } : doubt;
}

/** The servers that still had the stream after a restart, but may have deleted it as unassigned by this time. */
export function justStarted(
  model: ClusterModel,
  { held, knownSince }: WatchedStream,
  at: LocalMs,
): readonly ServerName[] {
  const { servers, isHalf } = restartedHolders(model, held, [Math.max(knownSince, model.now - afterStart), at], null);
  return isHalf ? servers : [];
}

export function lossOf(
  { held, unread }: WatchedStream,
  { damage, servers, messages, isPartial }: Doubt,
  at: LocalMs,
): readonly Loss[] {
  // Even an empty stream fails its publishers if it is gone, and its consumers if it is rewound.
  const isHarm = messages > 0 || damage === 'gone' || (damage === 'rewound' && held.state.consumers > 0);
  if (servers.length === 0 || !isHarm) return [];
  return [
    {
      code: isDropped(damage) ? 'streamsDropped' : 'streamRewound',
      held,
      ...(unread !== undefined && { cause: 'inMemory' }),
      servers,
      at,
      messages: Math.min(messages, unread ?? messages),
      isPartial: isPartial || damage === 'thinned',
    },
  ];
}

/** Only a stream's leader announces its deletion, so a stream that may have had none can be deleted in silence. */
export function keptItsLeader(model: ClusterModel, { held, reporter, isLeaderless }: WatchedStream): boolean {
  if (reporter === null || isLeaderless) return false;
  return !restartedHolders(model, held, [held.lastSeen, model.now], reporter).servers.includes(reporter.server);
}

/** For a stream that is gone from servers that kept running. */
export function vanishing({ held }: WatchedStream, { messages }: Doubt, at: LocalMs, isAccountOff: boolean): Loss {
  const loss = { code: 'streamsVanished', held, servers: held.holders, at, messages, isPartial: false } as const;
  return isAccountOff ? { ...loss, cause: 'accountOff' } : loss;
}
