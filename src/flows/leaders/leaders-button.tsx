import { lazy, Suspense, useState } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

const LeadersDialog = lazy(async () => ({ default: (await import('./leaders-dialog.tsx')).LeadersDialog }));

export interface LeadersButtonProps {
  /** The server to move leaders off; `null` moves them to the servers with the fewest. */
  readonly away: ServerName | null;
  /** `false` hides the button. An open dialog stays open so that its outcome can be read. */
  readonly offered?: boolean;
  readonly onOpen?: () => void;
}

/** Moves leaders off a server, or to the servers with the fewest. */
export function LeadersButton({ away, offered = true, onOpen }: LeadersButtonProps) {
  const { t } = useTranslation();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      {offered && (
        <Button
          onClick={() => {
            onOpen?.();
            setOpen(true);
          }}
        >
          {t(away === null ? 'leaders:balance' : 'leaders:away')}
        </Button>
      )}
      {isOpen && (
        <Suspense>
          <LeadersDialog away={away} onClose={() => setOpen(false)} />
        </Suspense>
      )}
    </>
  );
}
