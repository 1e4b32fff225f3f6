import { useLocation } from '@tanstack/react-router';
import { createContext, lazy, Suspense, useContext, useState, type PropsWithChildren } from 'react';
import type { Command } from '../domain/actions/commands/command';
import { isRebuild } from '../domain/actions/commands/rebuild';
import type { TargetOption } from './target-choice';

const CommandDialog = lazy(async () => ({ default: (await import('./command-dialog')).CommandDialog }));
const RepairDialog = lazy(async () => ({ default: (await import('./repair-dialog')).RepairDialog }));

/** The command whose dialog is open. */
export interface OpenedCommand {
  readonly command: Command;
  readonly name: string;
  readonly targets: readonly TargetOption[];
  /** Called when the dialog closes after the command was sent, whatever the outcome. */
  readonly onSent?: (() => void) | undefined;
  readonly onClose?: () => void;
}

const OpenCommand = createContext<(opened: OpenedCommand) => void>(() => undefined);

/**
 * Hosts the dialog of the last opened command. The row or page that opened it cannot own it: they disappear with
 * whatever the command deletes, and the outcome must stay readable. Closes on navigation.
 */
export function CommandHost({ children }: PropsWithChildren) {
  const pathname = useLocation({ select: (location) => location.pathname });
  const [at, setAt] = useState(pathname);
  const [opened, setOpened] = useState<OpenedCommand | null>(null);
  // The dialog stays closed if the user navigates back.
  if (at !== pathname) {
    setAt(pathname);
    setOpened(null);
  }
  const close = (wasSent: boolean) => {
    setOpened(null);
    opened?.onClose?.();
    if (wasSent) opened?.onSent?.();
  };
  return (
    <OpenCommand value={setOpened}>
      {children}
      {opened !== null && (
        <Suspense>
          {isRebuild(opened.command) ? (
            <RepairDialog
              stream={opened.command.stream}
              replicas={opened.command.replicas}
              name={opened.name}
              onClose={() => close(false)}
            />
          ) : (
            <CommandDialog
              key={JSON.stringify(opened.command)}
              initial={opened.command}
              name={opened.name}
              targets={opened.targets}
              onClose={close}
            />
          )}
        </Suspense>
      )}
    </OpenCommand>
  );
}

/** Returns a function that opens a command's plan. The dialog's code loads on first use. */
export function useOpenCommand(): (opened: OpenedCommand) => void {
  return useContext(OpenCommand);
}
