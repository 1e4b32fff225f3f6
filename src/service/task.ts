/** What the commands that do one thing and exit have in common. */
import { approximate } from '#domain/base/count.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { parseDuration } from '#domain/config/form/units.ts';
import { err, ok, type Result } from '#lib/result.ts';
import type { ServiceFlags } from './command-line.ts';
import type { StartFailure } from './failure.ts';
import type { Terminal } from './terminal.ts';

export interface TaskContext {
  readonly env: NodeJS.ProcessEnv;
  readonly terminal: Terminal;
  /** Aborted by SIGINT and SIGTERM. */
  readonly signal: AbortSignal;
}

const maxDuration: DurationMs = 24 * 3_600_000;

/** A bare number is seconds. */
export function durationFlag(
  flags: ServiceFlags,
  name: 'timeout' | 'for',
  fallback: string,
): Result<DurationMs, StartFailure> {
  const read = parseDuration((flags[name] ?? fallback).replace(/^\d+$/, '$&s'));
  const ms = read.ok ? Math.round(approximate(read.value) / 1e6) : 0;
  if (ms >= 1000 && ms <= maxDuration) return ok(ms);
  return err({ problem: `--${name} must be from 1s to 24h.`, next: 'For example: 90s, 15m or 1h30m.' });
}

/** Also aborted after `ms`. */
export function withDeadline(signal: AbortSignal, ms: DurationMs): AbortSignal {
  // The signal of `AbortSignal.timeout` may be collected while only `any` refers to it.
  const deadline = new AbortController();
  setTimeout(() => deadline.abort(), ms).unref();
  return AbortSignal.any([signal, deadline.signal]);
}
