import { useMemo, useState, type ReactNode } from 'react';
import type { EvacuationPace, EvacuationRequest } from '#domain/actions/evacuation/evacuation.ts';
import { evacuation } from '#domain/actions/evacuation/plan.ts';
import type { DomainName, ServerName } from '#domain/base/ids.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useEvacuationCluster, type EvacuationAnswer } from '#state/actions/use-evacuation.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRow } from '#state/engine/use-topic.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { EvacuationControls } from './evacuation-controls.tsx';
import { BeforeStart, Progress } from './evacuation-parts.tsx';
import { EvacuationTable } from './evacuation-table.tsx';
import { alarmBeforeStart, describeEvacuationAlarm } from './evacuation-text.ts';

export interface EvacuationDialogProps {
  readonly server: ServerName;
  readonly domain: DomainName;
  /** Whether the server is safe to stop, as the Maintenance page says it, or a link to that page. */
  readonly verdict: ReactNode;
  readonly onClose: () => void;
}

/**
 * Shows an evacuation's plan, its progress, and whether the server can be stopped. Closing the dialog does not stop the
 * evacuation.
 */
export function EvacuationDialog({ server, domain, verdict, onClose }: EvacuationDialogProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const cluster = useEvacuationCluster();
  const latest = useRow('evacuation');
  const run = latest?.server === server && latest.domain === domain ? latest : null;
  const known = useMemo(() => cluster && evacuation(cluster, server, domain, run), [cluster, server, domain, run]);
  const [pace, setPace] = useState<EvacuationPace>('paced');
  const [refused, setRefused] = useState<EvacuationAnswer | null>(null);
  const isPending = cluster !== null && known !== null && run === null && known.remains.kind !== 'nothing';
  const obstacle = isPending ? alarmBeforeStart(cluster, domain, known.rows) : null;
  const engine = useEngine();
  const ask = async (kind: EvacuationRequest['kind']) => {
    setRefused(null);
    const answer = await engine.request('evacuate', kind === 'pause' ? { kind } : { kind, server, domain, pace });
    setRefused(answer.ok ? answer.value : { kind: 'notAvailable' });
  };
  return (
    <Dialog
      place="wide"
      title={t('evacuate:title', { server: literal(server) })}
      closeLabel={t('evacuate:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('evacuate:close')}</Button>
          {cluster?.link === 'live' && known !== null && (
            <EvacuationControls
              place={{ server, domain }}
              cluster={cluster}
              known={known}
              run={run}
              onAsk={(kind) => void ask(kind)}
            />
          )}
        </>
      }
    >
      {cluster === null || known === null ? (
        <Skeleton label={t('model:loading')} lines={6} />
      ) : cluster.link !== 'live' ? (
        // Without current data, every stream would seem to have no server to move to.
        <Notice tone="unknown" title={t('evacuate:disconnected.title')} announce>
          {t('evacuate:disconnected.body', { server: literal(server) })}
        </Notice>
      ) : (
        <div className="@container flex flex-col gap-4">
          {verdict}
          {refused !== null && (
            <Notice tone="warn" title={t('evacuate:refused')} announce>
              {describeEvacuationAlarm(t, refused, nameOf)}
            </Notice>
          )}
          {refused === null && obstacle !== null && (
            <Notice tone="warn" title={t('evacuate:cannotStart')}>
              {describeEvacuationAlarm(t, obstacle, nameOf)}
            </Notice>
          )}
          <Progress known={known} run={run} />
          {run === null && <BeforeStart server={server} cluster={cluster} known={known} pace={pace} onPace={setPace} />}
          <EvacuationTable server={server} rows={known.rows} />
        </div>
      )}
    </Dialog>
  );
}
