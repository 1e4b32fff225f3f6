import type { ReactNode } from 'react';
import type {
  Evacuation,
  EvacuationCluster,
  EvacuationPace,
  EvacuationRun,
} from '#domain/actions/evacuation/evacuation.ts';
import { maxConcurrentMoves } from '#domain/actions/evacuation/next-step.ts';
import { streamsAtRisk, streamsOnDetour } from '#domain/actions/evacuation/plan.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { allHave } from '#domain/base/version.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { literal } from '#text/literal.ts';
import { Bar } from '#ui/bar.tsx';
import { Notice } from '#ui/notice.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { StreamsAtRisk, StreamsOnDetour } from '#flows/copy-risk-notices.tsx';
import { PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import { countByPhase, describeEvacuationAlarm, hasWork } from './evacuation-text.ts';

interface KnownProps {
  readonly known: Evacuation;
  readonly run: EvacuationRun | null;
}

/** Shows the progress and the reason for any halt. */
export function Progress({ known: { rows }, run }: KnownProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const tally = countByPhase(rows);
  const state = run?.state.kind ?? (tally.moving > 0 ? 'found' : 'plan');
  const tallyText = t('evacuate:tally', tally);
  const atRisk = streamsAtRisk(rows);
  const homeless = rows.filter(({ phase }) => phase.kind === 'stays').length - atRisk.length;
  return (
    <div className="flex flex-col gap-2">
      <p
        data-testid="evacuation-state"
        data-state={state}
        data-gone={tally.gone}
        data-moving={tally.moving}
        data-waiting={tally.waiting}
        data-staying={tally.staying}
        className="flex flex-wrap gap-x-3"
      >
        <span role="status" className="type-strong">
          {t(`evacuate:state.${state}`)}
        </span>
        <span className="text-text-2">{tallyText}</span>
      </p>
      {run !== null && (
        <Bar label={tallyText} used={tally.gone} reserved={tally.gone + tally.moving} limit={rows.length} />
      )}
      {run?.state.kind === 'paused' && run.state.interrupted !== undefined && (
        <div data-testid="evacuation-interrupted">
          <Notice tone="warn" title={t('evacuate:interrupted.title')}>
            {t(`evacuate:interrupted.${run.state.interrupted}`)}
          </Notice>
        </div>
      )}
      {run?.state.kind === 'stopped' && (
        <Notice tone="crit" title={t('evacuate:state.stopped')} announce>
          {describeEvacuationAlarm(t, run.state.alarm, nameOf)}
        </Notice>
      )}
      <StreamsOnDetour streams={streamsOnDetour(rows)} />
      <StreamsAtRisk streams={atRisk} />
      {homeless > 0 && (
        <Notice tone="warn" title={t('evacuate:blocked', { count: homeless })}>
          {t('evacuate:blockedBody')}
        </Notice>
      )}
    </div>
  );
}

interface BeforeStartProps {
  readonly server: ServerName;
  readonly cluster: EvacuationCluster;
  readonly known: Evacuation;
  readonly refusal: ReactNode;
  readonly pace: EvacuationPace;
  readonly onPace: (pace: EvacuationPace) => void;
}

/** Explains what will be done and offers the choice of pace. */
export function BeforeStart({ server, cluster, known, refusal, pace, onPace }: BeforeStartProps) {
  const { rows, remains } = known;
  const { t } = useTranslation();
  const fits = rows.length > 0 && rows.every(({ phase, detour }) => phase.kind === 'waits' && detour === undefined);
  const offersAll = fits && allHave(cluster.servers, 'evacuation');
  const text = {
    isByCounts: true,
    changes: [
      t('evacuate:lead', { count: maxConcurrentMoves }),
      ...(remains.kind === 'left' && remains.leadsMeta ? [t('evacuate:metaFirst')] : []),
    ],
    removed: [t('evacuate:removed', { server: literal(server) })],
    clients: [t('effects:leadersMove')],
    risks: offersAll && pace === 'allAtOnce' ? [t('evacuate:allAtOnceLead')] : [],
  };
  const choices = offersAll && (
    <div>
      <Segmented
        label={t('evacuate:pace')}
        current={pace}
        options={[
          { id: 'paced', label: t('evacuate:paced') },
          { id: 'allAtOnce', label: t('evacuate:allAtOnce') },
        ]}
        onChoose={onPace}
      />
    </div>
  );
  const answer = refusal || (!hasWork(known) && <PlanRefusal reason={t('evacuate:nothing')} />);
  return <PlanLayout text={answer ? null : text} answer={answer} choices={choices} />;
}
