import { useLocation } from '@tanstack/react-router';
import { lazy, Suspense, useCallback, useState, type PropsWithChildren } from 'react';
import { isRebuild } from '#domain/actions/commands/rebuild.ts';
import { OpenCommand, type OpenedDialog } from './open-command.ts';

const CommandDialog = lazy(async () => ({ default: (await import('./command-dialog.tsx')).CommandDialog }));
const RepairDialog = lazy(async () => ({ default: (await import('./repair-dialog.tsx')).RepairDialog }));
const VerifyDialog = lazy(async () => ({ default: (await import('./verification/verify-dialog.tsx')).VerifyDialog }));
const ResendDialog = lazy(async () => ({ default: (await import('./failures/resend-dialog.tsx')).ResendDialog }));
const SchemasDialog = lazy(async () => ({
  default: (await import('./messages/protobuf/schemas-dialog.tsx')).SchemasDialog,
}));
const KeepDialog = lazy(async () => ({ default: (await import('./failures/keep-dialog.tsx')).KeepDialog }));
const HandoverDialog = lazy(async () => ({
  default: (await import('./handovers/handover-dialog.tsx')).HandoverDialog,
}));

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
  // A dialog that takes another's place also ends what that one had begun, such as its action in the address.
  const open = useCallback(
    (next: OpenedDialog) => setOpened((last) => (last?.onClose ? { onClose: last.onClose, ...next } : next)),
    [],
  );
  const close = (wasSent: boolean) => {
    setOpened(null);
    opened?.onClose?.();
    if (wasSent) opened?.onSent?.();
  };
  return (
    <OpenCommand value={open}>
      {children}
      {opened !== null && (
        <Suspense>
          <Opened opened={opened} close={close} />
        </Suspense>
      )}
    </OpenCommand>
  );
}

function Opened({ opened, close }: { readonly opened: OpenedDialog; readonly close: (wasSent: boolean) => void }) {
  const onClose = () => close(false);
  if ('verify' in opened) return <VerifyDialog streams={opened.verify} onClose={onClose} />;
  if ('resend' in opened) return <ResendDialog of={opened.resend} onClose={onClose} />;
  if ('schemas' in opened) return <SchemasDialog account={opened.schemas} rule={opened.rule} onClose={onClose} />;
  if ('keep' in opened) return <KeepDialog stream={opened.keep} onClose={onClose} />;
  if ('handover' in opened) return <HandoverDialog task={opened.handover} onClose={onClose} />;
  const { command, name, targets } = opened;
  if (isRebuild(command))
    return <RepairDialog stream={command.stream} replicas={command.replicas} name={name} onClose={onClose} />;
  return (
    <CommandDialog key={JSON.stringify(command)} initial={command} name={name} targets={targets} onClose={close} />
  );
}
