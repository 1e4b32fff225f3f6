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
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { PlanDrawer } from '#flows/plan/plan-drawer.tsx';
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
  const isDriven = run?.state.kind === 'running' || run?.state.kind === 'cancelling';
  const isIdle = cluster !== null && known !== null && !isDriven && known.remains.kind !== 'nothing';
  const obstacle = isIdle ? alarmBeforeStart(cluster, domain, known.rows) : null;
  const alarm = refused ?? obstacle;
  const refusal = alarm !== null && (
    <PlanRefusal
      title={t(refused === null ? 'evacuate:cannotStart' : 'evacuate:refused')}
      reason={describeEvacuationAlarm(t, alarm, nameOf)}
      announce={refused !== null}
    />
  );
  const engine = useEngine();
  const ask = async (kind: EvacuationRequest['kind']) => {
    setRefused(null);
    const answer = await engine.request('evacuate', kind === 'pause' ? { kind } : { kind, server, domain, pace });
    setRefused(answer.ok ? answer.value : { kind: 'notAvailable' });
  };
  return (
    <PlanDrawer
      manual="maintenance"
      target={{ server }}
      place="wide"
      title={t('evacuate:title', { server: literal(server) })}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('evacuate:close')}</Button>
          {cluster?.link === 'live' && known !== null && (
            <EvacuationControls
              isRefused={obstacle !== null}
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
          {isIdle && run === null ? (
            <BeforeStart
              server={server}
              cluster={cluster}
              known={known}
              refusal={refusal}
              pace={pace}
              onPace={setPace}
            />
          ) : (
            refusal
          )}
          {verdict}
          <Progress known={known} run={run} />
          <EvacuationTable server={server} rows={known.rows} />
        </div>
      )}
    </PlanDrawer>
  );
}
