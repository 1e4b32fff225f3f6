import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';

/** Called as an action starts. */
export type ActionWatcher = (command: Command, ending: Promise<Result<Pick<Outcome, 'kind'>, OpError>>) => void;

const watchers = new Set<ActionWatcher>();

/** Watches the actions that this page runs, and no other page's. Returns a function that stops it. */
export function watchOwnActions(watcher: ActionWatcher): () => void {
  watchers.add(watcher);
  return () => void watchers.delete(watcher);
}

export function announceAction(...action: Parameters<ActionWatcher>): void {
  for (const watcher of watchers) watcher(...action);
}
