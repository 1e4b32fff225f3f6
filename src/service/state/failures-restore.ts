import { count } from '#domain/base/count.ts';
import type { LocalMs } from '#domain/base/time.ts';
import type { SavedMessage } from '#domain/failures/ledger.ts';
import type { SessionHistory } from '#engine/modules/history/module.ts';
import { formerFailuresPart, listeningPart } from './failure-lines.ts';
import type { HistoryFiles } from './history-files.ts';

export async function readFailures(
  files: HistoryFiles,
  cluster: string,
  journal: Promise<readonly SavedMessage[] | null>,
) {
  const [messages, former, listening] = await Promise.all([
    journal,
    files.read(cluster, formerFailuresPart),
    files.read(cluster, listeningPart),
  ]);
  return { messages, former, listening };
}

export function restoreFailures(
  { failures, listening, advisoryCursors }: SessionHistory,
  earlier: Awaited<ReturnType<typeof readFailures>>,
  stoppedAt: LocalMs,
): void {
  failures.restore(earlier.messages ?? []);
  if (earlier.messages === null) for (const report of earlier.former?.items.toReversed() ?? []) failures.report(report);
  if (earlier.listening === null) return;
  const { head, items } = earlier.listening;
  listening.restore(items, stoppedAt);
  for (const [account, dropped] of head.overflow) failures.overflow.set(account, dropped);
  for (const [stream, { created, next }] of head.cursors)
    advisoryCursors.set(stream, { created, next: count(BigInt(next)), completeAt: null });
}
