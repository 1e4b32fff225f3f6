import type { Command, CommandKind } from './command.ts';

/** What an action is called. Pausing and resuming a consumer are one kind of command, but two actions. */
export type ActionName = CommandKind | 'consumerResume';

export function actionNameOf(command: Command): ActionName {
  return command.kind === 'consumerPause' && command.until === null ? 'consumerResume' : command.kind;
}
