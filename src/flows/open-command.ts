import { createContext, useContext } from 'react';
import type { Command } from '../domain/actions/commands/command';
import type { StreamKey } from '../domain/base/ids';
import type { TargetOption } from './target-choice';

/** The command whose dialog is open. */
interface OpenedCommand {
  readonly command: Command;
  readonly name: string;
  readonly targets: readonly TargetOption[];
  /** Called when the dialog closes after the command was sent, whatever the outcome. */
  readonly onSent?: (() => void) | undefined;
  readonly onClose?: () => void;
}

/** A verification leads to commands, and may end the incident that opened it. */
export type OpenedDialog =
  | OpenedCommand
  | ({ readonly verify: readonly StreamKey[] } & Pick<OpenedCommand, 'onClose' | 'onSent'>);

export const OpenCommand = createContext<(opened: OpenedDialog) => void>(() => undefined);

/** Returns a function that opens a command's plan. The dialog's code loads on first use. */
export function useOpenCommand(): (opened: OpenedDialog) => void {
  return useContext(OpenCommand);
}
