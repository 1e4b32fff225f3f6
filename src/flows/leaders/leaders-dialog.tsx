import { MissingAccess } from '#flows/access/missing-access.tsx';
import type { LeaderLoad, LeaderPlan } from '#domain/actions/leaders/leaders.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { formatCount, formatRateParts, joinValueAndUnit } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { PlanAnswer, PlanRefusal } from '#flows/plan/plan-answer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import { RunDialog } from '#flows/run-dialog.tsx';
import { LeaderStepRow } from './leader-step-row.tsx';
import { RunNotice } from '#flows/run-notice.tsx';
import { useLeaderPlan } from './use-leader-plan.ts';
import { useLeaderRun, type ConfirmedRun } from './use-leader-run.ts';

export interface LeadersDialogProps {
  /** The server to move all leaders off; `null` to balance. */
  readonly away: ServerName | null;
  readonly onClose: () => void;
}

/** Shows the whole plan, then runs the step-downs until the first problem. */
export function LeadersDialog({ away, onClose }: LeadersDialogProps) {
  const { t } = useTranslation();
  const { loaded, plan, steps, metaLeads, unread, steers, inaccessible } = useLeaderPlan(away);
  const { agreed, start, reset, dialog } = useLeaderRun();
  const shown = agreed ?? { plan, steps, states: [], ended: false };
  const isTooOld = away === null && !steers;
  const lacksAccess = !isTooOld && inaccessible.length > 0;
  const answer = isTooOld ? (
    <PlanRefusal reason={t('leaders:tooOld')} />
  ) : (
    steps.length === 0 &&
    (lacksAccess ? <MissingAccess accounts={inaccessible} /> : <PlanAnswer tone="ok" title={t('leaders:nothing')} />)
  );
  const text = {
    changes: [t(away === null ? 'leaders:balanceLead' : 'leaders:awayLead'), ...(metaLeads ? [t('leaders:meta')] : [])],
    clients: [t('effects:leadersMove')],
  };

  return (
    <RunDialog
      manual="runs"
      {...dialog}
      title={t(away === null ? 'leaders:balanceTitle' : 'leaders:awayTitle', { server: literal(away ?? '') })}
      target={away === null ? {} : { server: away }}
      start={
        !loaded || answer
          ? null
          : {
              children: t('leaders:start', { count: steps.length }),
              question: () => ({ action: 'balanceLeaders', summary: t('guard:leaders', { count: steps.length }) }),
              onConfirm: () => void start(away, { plan, steps }),
            }
      }
      again={stateOf(agreed) === 'stopped' ? { label: t('runs:resume'), isNext: true, plan: reset } : null}
      onClose={onClose}
    >
      {loaded ? (
        <div
          className="flex flex-col gap-4"
          data-testid="leader-plan"
          data-state={stateOf(agreed)}
          data-unread={unread}
        >
          {agreed === null && (
            <PlanLayout
              text={answer ? null : text}
              answer={answer}
              subject={!answer && lacksAccess && <MissingAccess accounts={inaccessible} />}
            />
          )}
          <RunNotice run={agreed} />
          {agreed?.ended === true && !agreed.trouble && <Ended agreed={agreed} />}
          <ul className="flex flex-col">
            {shown.steps.map((step, index) => (
              <LeaderStepRow
                key={JSON.stringify(step.command)}
                step={step}
                move={shown.plan.moves[index] ?? null}
                steers={steers}
                state={shown.states[index]}
              />
            ))}
          </ul>
          {unread > 0 && agreed === null && (
            <p role="status" className="text-text-2">
              {t('leaders:unread', { count: unread })}
            </p>
          )}
          {shown.plan.staying.length > 0 && (
            <p className="text-text-2">{t('leaders:staying', { count: shown.plan.staying.length })}</p>
          )}
          {shown.plan.stayingConsumers > 0 && (
            <p className="text-text-2">{t('leaders:stayingConsumers', { count: shown.plan.stayingConsumers })}</p>
          )}
          {shown.plan.moves.length > 0 && steers && <Loads plan={shown.plan} />}
        </div>
      ) : (
        <Skeleton label={t('actions:planning')} lines={6} />
      )}
    </RunDialog>
  );
}

function stateOf(agreed: ConfirmedRun | null): string {
  if (agreed === null) return 'plan';
  if (!agreed.ended) return 'running';
  return agreed.trouble || agreed.states.some(({ kind }) => kind === 'stopped') ? 'stopped' : 'done';
}

function Ended({ agreed }: { readonly agreed: ConfirmedRun }) {
  const { t } = useTranslation();
  const isStopped = agreed.states.some(({ kind }) => kind === 'stopped');
  const count = agreed.states.filter(({ kind }) => kind === 'verified').length;
  return (
    <Notice
      tone={isStopped ? 'warn' : 'ok'}
      title={t(isStopped ? 'leaders:stopped' : 'leaders:done', { count, of: agreed.steps.length })}
      announce
    />
  );
}

/** Shows each server's leader load before and after: streams, consumers and write rate. */
function Loads({ plan }: { readonly plan: LeaderPlan }) {
  const { t } = useTranslation();
  const text = (load: LeaderLoad | undefined) =>
    joinFacts([
      formatCount(load?.streams ?? null),
      formatCount(load?.consumers ?? null),
      joinValueAndUnit(formatRateParts(load?.rate ?? null)),
    ]);
  return (
    <table className="w-full">
      <caption className="type-label pb-1 text-left text-text-3">{t('leaders:loads')}</caption>
      <thead>
        <tr className="type-label text-left text-text-3">
          <th className="font-normal">{t('actions:targetServer')}</th>
          <th className="text-right font-normal">{t('leaders:before')}</th>
          <th className="text-right font-normal">{t('leaders:after')}</th>
        </tr>
      </thead>
      <tbody>
        {[...plan.before].map(([name, before]) => (
          <tr key={name} className="border-t border-line">
            <td className="py-1">
              <Name text={name} />
            </td>
            <td className="type-mono text-right text-text-2">{text(before)}</td>
            <td className="type-mono text-right">{text(plan.after.get(name))}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
