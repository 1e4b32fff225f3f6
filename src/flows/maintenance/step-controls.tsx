import { useState, type ReactNode } from 'react';
import { isHeldBy, pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import { isSameTask, phaseOfRun } from '#domain/runs/run.ts';
import { controlRun, useRuns } from '#state/actions/use-runs.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { CommandButton } from '#flows/command-button.tsx';
import { ServerEvacuation } from '#flows/evacuation/evacuation-button.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { LeaderStepRow } from '#flows/leaders/leader-step-row.tsx';
import { LeadersButton } from '#flows/leaders/leaders-button.tsx';
import { PlanButtons } from '#flows/plan/plan-layout.tsx';
import { RunNotice } from '#flows/run-notice.tsx';
import { useLeaderPlan, type LeaderSteps } from '#flows/leaders/use-leader-plan.ts';
import { useLeaderRun } from '#flows/leaders/use-leader-run.ts';
import { CancelGrant } from './cancel-grant.tsx';
import type { MaintenanceState } from './use-maintenance.ts';
import { useStepsInProgress } from './use-steps-in-progress.ts';

interface StepControlsProps {
  readonly state: MaintenanceState;
  /** For the evacuation's dialog, which covers the page's. */
  readonly verdict: ReactNode;
}

/** The current step's buttons. Those with a dialog stay mounted, so that it can show its outcome. */
export function StepControls({ state, verdict }: StepControlsProps) {
  const { t } = useTranslation();
  const { current, server, impact, balance, inaccessible } = state;
  const away = useLeaderPlan(server?.name ?? null);
  const { agreed, start } = useLeaderRun();
  const engine = useEngine();
  const [isUnstored, setUnstored] = useState(false);
  const grant = current?.id === 'ready' && current.state === 'blocked' ? state.decision?.grant : null;
  // Also one that was started before a reload, or by a colleague.
  const task = { kind: 'leaders', server: current?.id === 'balance' ? null : (server?.name ?? null) } as const;
  const moving = useRuns().find((run) => phaseOfRun(run) === 'active' && isSameTask(run.task, task));
  const isBlocked = current?.state === 'blocked';
  const { isInProgress, carryOut } = useStepsInProgress(isBlocked ? null : (current?.id ?? null));
  const id = isInProgress || moving || current?.state === 'unknown' ? null : current?.id;
  const states = agreed?.states ?? [];
  // The last says why the run has stopped.
  const failed = states.findLastIndex(({ kind }) => kind === 'stopped');
  const failure = (id === 'leaders' || id === 'balance') && agreed?.steps[failed];
  const button = (label: string, { steps }: LeaderSteps, onConfirm: () => void) => (
    <GuardedButton
      look="primary"
      question={() => ({ action: 'balanceLeaders', summary: t('guard:leaders', { count: steps.length }) })}
      onConfirm={onConfirm}
    >
      {label}
    </GuardedButton>
  );
  const prepare = () =>
    carryOut(['impact', 'leaders'], async () => {
      const change = await state.prepare();
      setUnstored(change === 'notStored');
      return change === 'done' && start(server?.name ?? null, away);
    });
  const moveLeaders = () =>
    carryOut(['leaders'], () => {
      state.begin();
      return start(server?.name ?? null, away);
    });
  const balanceLeaders = () =>
    carryOut(['balance'], async () => {
      const isComplete = await start(null, balance);
      if (isComplete) state.onBalanced(balance.steps.length);
      return isComplete;
    });
  const count = away.steps.length;
  const stops = impact === null ? 0 : impact.streams.length + impact.consumers.length;
  return (
    <>
      {isUnstored && <Notice tone="warn" title={t('maintenance:grant.notStored')} announce />}
      {grant && server && !isHeldBy(grant, server.name, pageHolder) && (
        <CancelGrant grant={grant} server={server.name} />
      )}
      {agreed?.trouble && <RunNotice run={agreed} />}
      {failure && (
        <ul className="max-w-2xl">
          <LeaderStepRow
            step={failure}
            move={agreed.plan.moves[failed] ?? null}
            steers={away.steers}
            state={states[failed] ?? { kind: 'waiting' }}
          />
        </ul>
      )}
      {(id === 'impact' || id === 'leaders') && <MissingAccess accounts={inaccessible} />}
      <PlanButtons>
        {id === 'impact' &&
          button(t(stops > 0 ? 'maintenance:impact.accept' : 'maintenance:impact.start', { count }), away, prepare)}
        {id === 'leaders' &&
          !isBlocked &&
          button(t(failure ? 'maintenance:leaders.retry' : 'leaders:start', { count }), away, moveLeaders)}
        {id === 'leaders' && isBlocked && (
          <Button onClick={() => state.passOver()}>{t('maintenance:leaders.passOver')}</Button>
        )}
        {id === 'balance' &&
          button(t('maintenance:balance.start', { count: balance.steps.length }), balance, balanceLeaders)}
        {id === 'balance' && (
          <Button onClick={() => state.onBalanced('skipped')}>{t('maintenance:balance.skip')}</Button>
        )}
        {id === 'stop' && current?.state === 'open' && state.mute !== null && state.mute.kind !== 'on' && (
          <Button onClick={() => void state.prepare()}>{t('maintenance:mute.retry')}</Button>
        )}
        {moving && (
          <>
            <span role="status">
              {t('maintenance:leaders.progress', { done: moving.progress.done, of: moving.progress.of })}
            </span>
            <Button onClick={() => void controlRun(engine, moving, 'cancel')}>{t('leaders:stop')}</Button>
          </>
        )}
        {server !== null && (
          <>
            <LeadersButton
              away={server.name}
              offered={(id === 'impact' || id === 'leaders') && count > 0}
              onOpen={state.begin}
            />
            <ServerEvacuation server={server} offered={id === 'copies'} verdict={verdict} onOpen={state.begin} />
            <CommandButton
              command={id === 'meta' ? { kind: 'metaStepDown', domain: server.domain, preferred: null } : null}
              name={server.domain}
            />
            <RemoveButton server={server} offered={id === 'remove'} onSent={state.begin} />
          </>
        )}
      </PlanButtons>
    </>
  );
}

interface RemoveButtonProps {
  readonly server: NonNullable<MaintenanceState['server']>;
  readonly offered: boolean;
  readonly onSent: () => void;
}

function RemoveButton({ server: { name, domain }, offered, onSent }: RemoveButtonProps) {
  const target = { kind: 'server', name } as const;
  return (
    <CommandButton
      command={offered ? { kind: 'serverRemove', domain, target, givenUp: { streams: 0, accounts: [] } } : null}
      name={domain}
      onSent={onSent}
    />
  );
}
