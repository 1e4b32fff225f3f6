import type { TypeRule } from '#domain/messages/protobuf/schemas.ts';
import type { ResendSource } from '#domain/failures/resend.ts';
import { createContext, useContext } from 'react';
import type { Command } from '#domain/actions/commands/command.ts';
import type { StreamKey, AccountId } from '#domain/base/ids.ts';
import type { HandoverTask } from '#domain/handovers/handover.ts';
import type { TargetOption } from './target-choice.tsx';

/** The command whose dialog is open. */
interface OpenedCommand {
  readonly command: Command;
  readonly name: string;
  readonly targets: readonly TargetOption[];
  /** Called when the dialog closes after the command was sent, whatever the outcome. */
  readonly onSent?: (() => void) | undefined;
  readonly onClose?: () => void;
}

/** These outlive what opened them: a verification may end its incident, and a run empties the list of its messages. */
export type OpenedDialog =
  | OpenedCommand
  | ({ readonly verify: readonly StreamKey[] } & Ending)
  | ({ readonly resend: Exclude<ResendSource, { readonly kind: 'rest' }> } & Ending)
  | ({ readonly schemas: AccountId; readonly rule?: TypeRule } & Ending)
  | ({ readonly keep: StreamKey } & Ending)
  | ({ readonly handover: HandoverTask } & Ending);

type Ending = Pick<OpenedCommand, 'onClose' | 'onSent'>;

export const OpenCommand = createContext<(opened: OpenedDialog) => void>(() => undefined);

/** Returns a function that opens a command's plan. The dialog's code loads on first use. */
export function useOpenCommand(): (opened: OpenedDialog) => void {
  return useContext(OpenCommand);
}
