import { serverId, type ServerId } from '#domain/base/ids.ts';
import { localMs, serverMs, type DurationMs, type LocalMs, type ServerMs } from '#domain/base/time.ts';
import type { ServerInfo } from '#domain/replies/server.ts';

/** When a server sent a message, by its own clock and counter, and when it was received. */
export interface Stamp {
  /** Identifies the run of the sending server. */
  readonly id: ServerId;
  readonly time: ServerMs;
  readonly seq: number;
  readonly at: LocalMs;
}

export function stampOf(server: ServerInfo, at: LocalMs): Stamp {
  return { id: server.id, time: server.time, seq: server.seq, at };
}

/** A reply of a process that has ended may arrive this long after one of its successor (ms). */
const maxLateness: DurationMs = 5000;

/**
 * Orders two stamps of one server: by its message counter within one run, and by arrival across a restart. Its clock
 * may step back, so it decides only where those cannot.
 */
export function compareStamps(a: Stamp, b: Stamp): number {
  if (a.id === b.id) return a.seq - b.seq || a.time - b.time;
  return Math.abs(a.at - b.at) > maxLateness ? a.at - b.at : a.time - b.time || a.seq - b.seq;
}

/**
 * How far a server's clock is behind the browser's: the smallest apparent delay among its stamps, so the error is the
 * latency of the fastest reply.
 */
export function clockShift(stamps: readonly Stamp[]): DurationMs {
  return Math.min(...stamps.map(({ at, time }) => at - time));
}

/** Converts a stamp to the browser's clock, so that servers with skewed clocks can be compared. */
function alignedTime(stamp: Stamp, stamps: readonly Stamp[]): ServerMs {
  return serverMs(stamp.time + clockShift(stamps));
}

/** The times of a server's latest and previous report, by the browser's clock. */
export function alignedTimes(
  newest: Stamp,
  before: Stamp | null,
): { readonly time: ServerMs; readonly before: ServerMs | null } {
  const stamps = before ? [newest, before] : [newest];
  return { time: alignedTime(newest, stamps), before: before && alignedTime(before, stamps) };
}

export function isNewer(a: Stamp, b: Stamp | null | undefined): boolean {
  return !b || compareStamps(a, b) > 0;
}

/** The latest two of the known and incoming values, regardless of arrival order. */
export function newestTwo<T extends { readonly stamp: Stamp }>(known: readonly T[], incoming: T): readonly T[] {
  return newestFew(known, incoming, 2);
}

export function newestFew<T extends { readonly stamp: Stamp }>(
  known: readonly T[],
  incoming: T,
  kept: number,
): readonly T[] {
  const at = known.findIndex((entry) => compareStamps(entry.stamp, incoming.stamp) <= 0);
  const place = at < 0 ? known.length : at;
  const holder = known[place];
  if (place >= kept || (holder && compareStamps(holder.stamp, incoming.stamp) === 0)) return known;
  return [...known.slice(0, place), incoming, ...known.slice(place)].slice(0, kept);
}

/** Stands in for the id of a server that is known only by its name. */
export const unknownProcess = serverId('');

/** Replies that arrive closer together may have been written in either order (ms). */
export const clearlyLater: DurationMs = 1000;

/** Converts a time of the server that sent the stamped message. */
export function toLocalTime(time: ServerMs, stamp: Stamp): LocalMs {
  return localMs(stamp.at - (stamp.time - time));
}
