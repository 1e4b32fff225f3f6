import { bytesOfReplica, maxReplicaMoves, replicaLoads, type SpreadPlan } from '#domain/actions/spread/spread.ts';
import type { EvacuationCluster } from '#domain/actions/evacuation/evacuation.ts';
import { leaderOf } from '#domain/actions/preconditions/group.ts';
import { isStepDone, phaseOfRun, type Run, type RunStep } from '#domain/runs/run.ts';
import { compareNames } from '#lib/compare-names.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { joinFacts, withLabel } from '#text/locale.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { stepStatus } from '#widgets/step-status.ts';
import { StreamPath } from '#flows/bulk/bulk-rows.tsx';
import { StreamsAtRisk, StreamsOnDetour } from '#flows/copy-risk-notices.tsx';
import { Fold } from '#flows/plan/fold.tsx';
import { PlanAnswer, PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';

const row = 'flex flex-wrap items-baseline justify-between gap-x-3 border-t border-line py-1.5';

export function SpreadPlanView({ plan, refusal }: { readonly plan: SpreadPlan; readonly refusal: string | null }) {
  const { moves, before, after, isEven, unfit, atRisk, detours } = plan;
  const { t } = useTranslation();
  const count = moves.length;
  const bytes = formatBytes(moves.reduce((sum, { stream }) => sum + bytesOfReplica(stream), 0));
  const elections = moves.filter(({ stream, from }) => leaderOf(stream) === from).length;
  const notes = [
    !isEven && count >= maxReplicaMoves && t('spread:more'),
    // Streams that are left out may be the whole reason.
    !isEven && count < maxReplicaMoves && atRisk.length === 0 && t('spread:uneven'),
    unfit > 0 && t('spread:unfit', { count: unfit }),
  ].filter((note) => note !== false);
  const text = {
    isByCounts: true,
    changes: [t('spread:lead', { count, bytes })],
    removed: [t('spread:removed')],
    clients: [elections > 0 ? t('effects:leadersMove') : t('effects:nothing')],
    details: [t('spread:how')],
  };
  const none = <PlanAnswer tone={isEven ? 'ok' : 'unknown'} title={t(isEven ? 'spread:even' : 'spread:none')} />;
  return (
    <PlanLayout
      text={count > 0 && refusal === null ? text : null}
      answer={refusal === null ? count === 0 && none : <PlanRefusal reason={refusal} announce />}
      subject={
        <>
          <Loads
            columns={
              count > 0
                ? [
                    [t('leaders:before'), before],
                    [t('leaders:after'), after],
                  ]
                : [[t('maintenance:comparison.now'), before]]
            }
          />
          {notes.map((note) => (
            <p key={note} className="text-text-2">
              {note}
            </p>
          ))}
          <StreamsOnDetour streams={detours} />
          {(count > 0 || !isEven) && <StreamsAtRisk streams={atRisk} />}
        </>
      }
      folds={
        count > 0 && (
          <Fold title={t('runs:steps')}>
            <ul>
              {moves.map(({ stream, from, to }) => (
                <li key={`${stream.key} ${from}`} className={row}>
                  <StreamPath stream={stream} />
                  <span className="text-text-2">
                    <Name text={from} among="server" /> → <Name text={to} among="server" /> ·{' '}
                    {formatBytes(bytesOfReplica(stream))}
                  </span>
                </li>
              ))}
            </ul>
          </Fold>
        )
      }
    />
  );
}

export function SpreadProgress({ run, cluster }: { readonly run: Run; readonly cluster: EvacuationCluster }) {
  const { t } = useTranslation();
  const { rows: steps } = useRows('runSteps', { run: run.id });
  const isStale = useStaleness() !== null;
  return (
    <>
      <p role="status" className="type-strong">
        {withLabel(t(`runs:state.${run.state}`), t('maintenance:count.moved', run.progress))}
      </p>
      {isStale ? (
        <Notice tone="unknown" title={t('maintenance:unknown')} />
      ) : (
        <Loads columns={[[t('maintenance:comparison.now'), replicaLoads(cluster)]]} />
      )}
      {steps.map((step, index) => needsAttention(step) && <MoveRow key={index} step={step} cluster={cluster} />)}
      {phaseOfRun(run) === 'active' && <p className="text-text-2">{t('runs:goesOn')}</p>}
      {run.state === 'done' && <p className="text-text-2">{t('spread:leaders')}</p>}
    </>
  );
}

/** The move under way, those that were passed over, and the one that has stopped the run. */
function needsAttention({ state }: RunStep): boolean {
  return state.kind === 'stopped' ? state.why.kind !== 'called' : state.kind !== 'waiting' && !isStepDone(state);
}

function MoveRow({
  step: { command, state },
  cluster,
}: {
  readonly step: RunStep;
  readonly cluster: EvacuationCluster;
}) {
  const { t } = useTranslation();
  const stream = cluster.streams.find(({ key }) => command.kind === 'streamMove' && command.stream === key);
  return (
    <div data-testid="spread-step" data-state={state.kind} className={`${row} [&_.truncate]:whitespace-normal`}>
      {stream && <StreamPath stream={stream} />}
      <Status {...stepStatus(t, state)} />
    </div>
  );
}

function Loads({ columns }: { readonly columns: readonly (readonly [title: string, loads: SpreadPlan['before']])[] }) {
  const { t } = useTranslation();
  const names = [...(columns[0]?.[1].keys() ?? [])].sort(compareNames);
  return (
    <table className="w-full">
      <caption className="type-label pb-1 text-left text-text-3">{t('spread:loads')}</caption>
      <thead>
        <tr className="type-label text-text-3">
          <th className="text-left font-normal">{t('actions:targetServer')}</th>
          {columns.map(([title]) => (
            <th key={title} className="text-right font-normal whitespace-nowrap">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {names.map((name) => (
          <tr key={name} className="border-t border-line">
            <th scope="row" className="w-2/5 max-w-0 py-1 text-left font-normal">
              <Name text={name} among="server" />
            </th>
            {columns.map(([title, loads]) => (
              <td key={title} className="type-mono pl-3 text-right whitespace-nowrap">
                {joinFacts([
                  formatCount(loads.get(name)?.replicas ?? null),
                  formatBytes(loads.get(name)?.bytes ?? null),
                ])}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
