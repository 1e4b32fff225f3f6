import * as v from 'valibot';
import { lazy, Suspense, type ReactNode } from 'react';
import type { ServerModel } from '#domain/cluster/model/cluster-model.ts';
import { useRow } from '#state/engine/use-topic.ts';
import { searchChoice, usePageSearch } from '#state/use-page-search.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

const EvacuationDialog = lazy(async () => ({ default: (await import('./evacuation-dialog.tsx')).EvacuationDialog }));

/** The open dialog, as stored in the URL. */
const search = v.object({ open: searchChoice(['', 'evacuation']) });

export interface ServerEvacuationProps {
  readonly server: ServerModel;
  /** `false` hides the button unless an evacuation is running. An open dialog stays open. */
  readonly offered: boolean;
  readonly verdict: ReactNode;
  readonly onOpen?: () => void;
}

/** Opens a server's evacuation plan or progress. The dialog has a URL so that the user can return to it. */
export function ServerEvacuation({ server, offered, verdict, onOpen }: ServerEvacuationProps) {
  const { t } = useTranslation();
  const [{ open }, set] = usePageSearch(search);
  const run = useRow('evacuation');
  const runs = run?.server === server.name && (run.state.kind === 'running' || run.state.kind === 'cancelling');
  // A server without JetStream has nothing to move, and one that is not responding is treated as dead.
  const isPossible = offered && server.presence.kind === 'answering' && server.jetstream !== false;
  return (
    <>
      {(isPossible || runs) && (
        <Button
          onClick={() => {
            onOpen?.();
            set({ open: 'evacuation' });
          }}
        >
          {t(runs ? 'evacuate:running' : 'evacuate:open')}
        </Button>
      )}
      {open === 'evacuation' && (
        <Suspense>
          <EvacuationDialog
            server={server.name}
            domain={server.domain}
            verdict={verdict}
            onClose={() => set({ open: '' })}
          />
        </Suspense>
      )}
    </>
  );
}
