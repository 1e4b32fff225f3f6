import type { Command } from '#domain/actions/commands/command.ts';
import { subjectOf } from '#domain/actions/commands/subject.ts';

/** For each session, the end of the last command in each queue. */
const sessions = new WeakMap<object, Map<string, Promise<unknown>>>();

/**
 * Runs a command after the earlier ones on the same Raft group have been verified. Otherwise two pages could pass their
 * pre-flight checks on the same state, and each would take the other's result for its own. `session`: the same
 * object for all commands of a session.
 */
export async function inTurn<T>(session: object, command: Command, run: () => Promise<T>): Promise<T> {
  const name = queueOf(command);
  if (name === null) return run();
  const queues = sessions.get(session) ?? new Map<string, Promise<unknown>>();
  sessions.set(session, queues);
  const turn = queues.get(name)?.then(run, run) ?? run();
  queues.set(name, turn);
  try {
    return await turn;
  } finally {
    if (queues.get(name) === turn) queues.delete(name);
  }
}

function queueOf(command: Command): string | null {
  // A restore can take hours, and the servers reserve its name themselves.
  if (command.kind === 'streamRestore') return null;
  const { account, names } = subjectOf(command);
  if (account === null && 'domain' in command) return JSON.stringify({ meta: command.domain });
  // A cancellation must not wait for the move that it cancels.
  return JSON.stringify({ account, names, isCancellation: command.kind === 'streamCancelMove' });
}
