import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { HeaderLines } from './publish.ts';

export interface RollupArgs {
  readonly stream: StreamKey;
  readonly subject: string;
  readonly headers: HeaderLines;
}

/** What a message would purge. */
export interface RollupPlan {
  /** `null`: all of them. */
  readonly subjects: readonly string[] | null;
  /** At most so many, of all that the stream has now. */
  readonly messages: Count;
  readonly of: Count;
  /** Stands for this stream, as opposed to a later one of its name, and for these subjects. */
  readonly basis: string;
}

/**
 * The headers by which a message removes others. A schedule is a rollup of its own subject, may roll up its target each
 * time it fires, and is purged by a message that names it as the scheduler. Servers match the names exactly.
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/stream.go#L7029
 * https://github.com/nats-io/nats-server/blob/v2.15.3/server/stream.go#L7633
 */
const rollupHeaders = ['Nats-Rollup', 'Nats-Schedule', 'Nats-Schedule-Rollup', 'Nats-Scheduler'];

export function isRollup(headers: HeaderLines): boolean {
  return headers.some(([name]) => rollupHeaders.includes(name));
}

/** Whether it purges again whenever its schedule fires. */
export function isScheduledRollup(headers: HeaderLines): boolean {
  return valuesOf(headers, 'Nats-Schedule-Rollup').length > 0;
}

/** `null`: all subjects. In doubt, as with a repeated header, this names too many rather than too few. */
export function rolledUpSubjects({ subject, headers }: Omit<RollupArgs, 'stream'>): readonly string[] | null {
  const rollups = valuesOf(headers, 'Nats-Rollup');
  if (rollups.some((scope) => scope.toLowerCase() !== 'sub')) return null;
  const own = rollups.length > 0 || valuesOf(headers, 'Nats-Schedule').length > 0 ? [subject] : [];
  const targets = isScheduledRollup(headers) ? valuesOf(headers, 'Nats-Schedule-Target') : [];
  const subjects = [...new Set([...own, ...targets, ...valuesOf(headers, 'Nats-Scheduler')])];
  return subjects.length === 0 || subjects.length > rollupHeaders.length ? null : subjects;
}

function valuesOf(headers: HeaderLines, wanted: string): readonly string[] {
  return headers.filter(([name]) => name === wanted).map(([, value]) => value.trim());
}
