import type { AuditEntry } from '#domain/actions/audit/entry.ts';
import type { Command } from '#domain/actions/commands/command.ts';
import { nameInConfig } from '#domain/actions/commands/config-name.ts';
import type { StreamContent } from '#domain/actions/commands/preflight.ts';
import { containsAll, isPartOf, type StreamTotals } from '#domain/actions/commands/stream-totals.ts';
import { compare } from '#domain/base/count.ts';
import { streamKey, streamName, type StreamKey } from '#domain/base/ids.ts';
import type { DurationMs, ServerMs } from '#domain/base/time.ts';
import type { ConfigComparison } from '#domain/config/schema/compare-config.ts';

type RestoreCommand = Extract<Command, { kind: 'streamRestore' }>;

/** The current state of a restore whose outcome was not observed. */
export type RestoreLeftovers =
  /** Still running, in this tab or another one of this browser. */
  | { readonly kind: 'running' }
  /** No stream, the complete stream, or a stream created since. */
  | { readonly kind: 'settled' }
  /** Partially restored. `isSure`: this restore certainly created the stream. */
  | { readonly kind: 'part'; readonly found: Omit<StreamTotals, 'bytes'>; readonly isSure: boolean }
  /** No stream exists, but its name is reserved and cannot be used. */
  | { readonly kind: 'name' }
  /** No server responds for the stream. */
  | { readonly kind: 'unknown' };

/** Servers create the stream when the first data arrives, within seconds of the request, each by its own clock (ms). */
const creationTolerance: DurationMs = 60_000;

export function restoredStream({ account, domain, config }: Pick<RestoreCommand, 'account' | 'domain' | 'config'>) {
  return streamKey(domain, account, streamName(nameInConfig(config, 'name')));
}

/**
 * Whether the stream contains only part of the backup. Restored messages keep their timestamps, so a newer one was
 * published afterwards.
 */
export function isPartialRestore(
  comparison: Pick<ConfigComparison, 'differing'>,
  content: StreamContent | null | undefined,
  { holding, newest }: { readonly holding: StreamTotals; readonly newest: ServerMs | null },
): content is StreamContent {
  if (content == null || comparison.differing.length > 0 || !isPartOf(content, holding)) return false;
  const { messages, lastTime = null } = content;
  return lastTime === null ? messages === 0 : newest !== null && lastTime <= newest;
}

/** Compares the existing stream with the restore. */
export function leftoversIn(
  { holding, begun = null, newest }: RestoreCommand,
  comparison: Pick<ConfigComparison, 'differing'>,
  content: StreamContent | null | undefined,
): RestoreLeftovers {
  // Releases up to 0.1 recorded neither time.
  const isKnown = newest !== undefined && begun !== null;
  const latest = newest === undefined ? (content?.lastTime ?? null) : newest;
  if (!isPartialRestore(comparison, content, { holding, newest: latest }) || wasFullyRestored(content, holding))
    return { kind: 'settled' };
  if (isKnown && Math.abs(Date.parse(content.created) - begun) > creationTolerance) return { kind: 'settled' };
  const { messages, firstSeq, lastSeq, consumers } = content;
  return { kind: 'part', found: { messages, firstSeq, lastSeq, consumers }, isSure: isKnown };
}

/**
 * Messages get consumed or expire, and so do consumers, but the last sequence stays, and a partial restore has not
 * reached it. For a stream that never had messages, only the consumers can tell.
 */
function wasFullyRestored(content: StreamContent, holding: StreamTotals): boolean {
  return compare(holding.lastSeq, 0) > 0
    ? compare(content.lastSeq, holding.lastSeq) >= 0
    : containsAll(content, holding);
}

/** The audit entry of a restore that was sent. */
export interface RestoreEntry extends AuditEntry {
  readonly command: RestoreCommand;
}

/** Each stream's latest restore, if it was not seen to succeed; newest first. */
export function unfinishedRestores(entries: readonly AuditEntry[]): readonly RestoreEntry[] {
  const last = new Map<StreamKey, RestoreEntry>();
  for (const entry of entries) {
    if (!isRestore(entry) || entry.end?.outcome.kind === 'aborted') continue;
    const key = restoredStream(entry.command);
    const known = last.get(key);
    if (known === undefined || known.id < entry.id) last.set(key, entry);
  }
  return [...last.values()].filter(isUnfinished).sort((a, b) => (a.id < b.id ? 1 : -1));
}

function isRestore(entry: AuditEntry): entry is RestoreEntry {
  return entry.command.kind === 'streamRestore';
}

/** `holdsLess` counts as finished: the stream's limits removed the rest. */
function isUnfinished({ end }: RestoreEntry): boolean {
  if (end === null || end.outcome.kind === 'failed') return true;
  return end.outcome.kind === 'notVerified' && end.outcome.reason !== 'holdsLess';
}
