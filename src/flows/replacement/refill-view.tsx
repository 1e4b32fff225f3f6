import { useState } from 'react';
import { maxBulkStreams } from '#domain/actions/bulk/bulk.ts';
import type { Refill } from '#domain/actions/maintenance/replacement.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { isProblem, leadFinding } from '#domain/cluster/diagnosis/incident.ts';
import { needsPerson } from '#domain/cluster/diagnosis/lasting.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { describeBlocker } from '#text/blocker-text.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { overviewHeadline } from '#text/overview-headline.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Status } from '#widgets/status.tsx';
import { BalanceActions } from '#flows/actions.tsx';
import { BulkDialog, type BulkDialogProps } from '#flows/bulk/bulk-dialog.tsx';
import { LossActions } from '#flows/loss-actions.tsx';
import { AddServer } from './add-server.tsx';

/** How far the replicas are, what holds them up, and what else keeps the cluster from being healthy. */
export function RefillView({ name, refill }: { readonly name: ServerName; readonly refill: Refill }) {
  const { t } = useTranslation();
  const { stage, fate, blockers, homeless } = refill;
  const [scaling, setScaling] = useState<Pick<BulkDialogProps, 'initial' | 'streams'> | null>(null);
  const sizes = new Set(homeless.map(({ stream }) => stream.replicas.length).filter((size) => size > 0));
  const scale = (replicas: number) => {
    const streams = homeless.map(({ stream }) => stream).filter((stream) => stream.replicas.length === replicas);
    setScaling({ initial: { kind: 'streamScale', replicas }, streams: streams.slice(0, maxBulkStreams) });
  };
  return (
    <div className="grid items-start gap-x-8 gap-y-4 @3xl:grid-cols-2">
      <Panel title={t('maintenance:step.whole')}>
        <div className="flex flex-col items-start gap-3">
          <p>{t(`replace:fate.${fate}`, { server: literal(name) })}</p>
          {(['streams', 'consumers'] as const).map((kind) => (
            <Status
              key={kind}
              mark={refill[kind].done < refill[kind].of ? 'busy' : 'ok'}
              word={t(`replace:count.${kind}`, { ...refill[kind] })}
            />
          ))}
          {homeless.length > 0 ? (
            <>
              <AddServer homeless={homeless} />
              <p className="text-text-2">{t('replace:orScale')}</p>
            </>
          ) : (
            blockers.map((blocker, index) => (
              <p key={index} className="text-text-2">
                {describeBlocker(t, blocker)}
              </p>
            ))
          )}
          {[...sizes].map((replicas) => (
            <Button key={replicas} onClick={() => scale(replicas)}>
              {t('replace:scale', { replicas })}
            </Button>
          ))}
          {stage === 'done' && <BalanceActions />}
        </div>
      </Panel>
      <Problems />
      {scaling && <BulkDialog {...scaling} onClose={() => setScaling(null)} />}
    </div>
  );
}

/** A loss ends only when a person closes it, and a stuck replica has its repair in its guide. */
function Problems() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const problems = useIncidents().rows.filter(isProblem);
  if (cluster === null) return null;
  const { verdict, mark, reason } = overviewHeadline(t, { ...cluster, stale: null });
  return (
    <Panel title={t('replace:cluster')}>
      <div data-testid="cluster-state" className="flex flex-col gap-3">
        <Status mark={mark} word={verdict} />
        <p className="text-text-2">{reason}</p>
        {problems.map((incident) => {
          const { title, evidence } = describeFinding(t, leadFinding(incident));
          return (
            <div key={incident.id} className="flex flex-col gap-2 border-t border-line pt-3">
              <a href={paths.overview(cluster.key, { incident: incident.id })} className="type-strong underline">
                {title}
              </a>
              <p className="text-text-2">{evidence}</p>
              {needsPerson(incident) && <LossActions incident={incident} />}
            </div>
          );
        })}
      </div>
    </Panel>
  );
}
