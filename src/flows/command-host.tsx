import { useLocation } from '@tanstack/react-router';
import { lazy, Suspense, useState, type PropsWithChildren } from 'react';
import { isRebuild } from '../domain/actions/commands/rebuild';
import { OpenCommand, type OpenedDialog } from './open-command';

const CommandDialog = lazy(async () => ({ default: (await import('./command-dialog')).CommandDialog }));
const RepairDialog = lazy(async () => ({ default: (await import('./repair-dialog')).RepairDialog }));
const VerifyDialog = lazy(async () => ({ default: (await import('./verification/verify-dialog')).VerifyDialog }));

/**
 * Hosts the dialog of the last opened command. The row or page that opened it cannot own it: they disappear with
 * whatever the command deletes, and the outcome must stay readable. Closes on navigation.
 */
export function CommandHost({ children }: PropsWithChildren) {
  const pathname = useLocation({ select: (location) => location.pathname });
  const [at, setAt] = useState(pathname);
  const [opened, setOpened] = useState<OpenedDialog | null>(null);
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
          {'verify' in opened ? (
            <VerifyDialog streams={opened.verify} onClose={() => close(false)} />
          ) : isRebuild(opened.command) ? (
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
