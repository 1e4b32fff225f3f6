import { literal } from '../../text/literal';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { AccessLink } from '../access-link';
import { CommandButton } from '../command-button';
import { ServerEvacuation } from '../evacuation/evacuation-button';
import { GuardedButton } from '../guard/guarded-button';
import { LeaderStepRow } from '../leader-step-row';
import { LeadersButton } from '../leaders-button';
import { useLeaderPlan, type LeaderSteps } from '../use-leader-plan';
import { useLeaderRun } from '../use-leader-run';
import type { MaintenanceState } from './use-maintenance';
import { useStepsInProgress } from './use-steps-in-progress';

/** The current step's buttons. Those with a dialog stay mounted, so that it can show its outcome. */
export function StepControls({ state }: { readonly state: MaintenanceState }) {
  const { t } = useTranslation();
  const { current, server, impact, balance, inaccessible } = state;
  const away = useLeaderPlan(server?.name ?? null);
  const { agreed, start, stop } = useLeaderRun();
  const isBlocked = current?.state === 'blocked';
  const [firstInaccessible] = inaccessible;
  const { isInProgress, carryOut } = useStepsInProgress(isBlocked ? null : (current?.id ?? null));
  const id = isInProgress || current?.state === 'unknown' ? null : current?.id;
  const states = agreed?.states ?? [];
  const failed = states.findIndex(({ kind }) => kind === 'stopped');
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
      const [, isComplete] = await Promise.all([state.prepare(), start(away.plan, away.steps)]);
      return isComplete;
    });
  const moveLeaders = () =>
    carryOut(['leaders'], () => {
      state.begin();
      return start(away.plan, away.steps);
    });
  const balanceLeaders = () =>
    carryOut(['balance'], async () => {
      const isComplete = await start(balance.plan, balance.steps);
      if (isComplete) state.onBalanced(balance.steps.length);
      return isComplete;
    });
  const count = away.steps.length;
  const stops = impact === null ? 0 : impact.streams.length + impact.consumers.length;
  return (
    <>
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
      <div className="flex flex-wrap items-center gap-2 empty:hidden">
        {id === 'impact' &&
          button(t(stops > 0 ? 'checks:impact.accept' : 'checks:impact.start', { count }), away, prepare)}
        {id === 'leaders' &&
          !isBlocked &&
          button(t(failure ? 'checks:leaders.retry' : 'leaders:start', { count }), away, moveLeaders)}
        {(id === 'impact' || id === 'leaders') && firstInaccessible !== undefined && (
          <AccessLink account={firstInaccessible} />
        )}
        {id === 'leaders' && isBlocked && (
          <Button onClick={() => state.passOver(inaccessible)}>{t('checks:leaders.passOver')}</Button>
        )}
        {id === 'balance' &&
          button(t('checks:balance.start', { count: balance.steps.length }), balance, balanceLeaders)}
        {id === 'balance' && <Button onClick={() => state.onBalanced('skipped')}>{t('checks:balance.skip')}</Button>}
        {id === 'stop' && current?.state === 'open' && state.mute !== null && state.mute.kind !== 'on' && (
          <Button onClick={() => void state.prepare()}>{t('checks:mute.retry')}</Button>
        )}
        {isInProgress && agreed !== null && agreed.steps.length > 0 && (
          <>
            <span role="status">
              {t('checks:leaders.progress', {
                done: states.filter(({ kind }) => kind === 'verified' || kind === 'skipped').length,
                of: agreed.steps.length,
              })}
            </span>
            {!agreed.ended && <Button onClick={stop}>{t('leaders:stop')}</Button>}
          </>
        )}
        {server !== null && (
          <>
            <LeadersButton
              away={server.name}
              offered={(id === 'impact' || id === 'leaders') && count > 0}
              onOpen={state.begin}
            />
            <ServerEvacuation server={server} offered={id === 'copies'} onOpen={state.begin} />
            <CommandButton
              command={id === 'meta' ? { kind: 'metaStepDown', domain: server.domain, preferred: null } : null}
              name={server.domain}
            />
            <RemoveButton server={server} offered={id === 'remove'} onSent={state.begin} />
          </>
        )}
      </div>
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
      targets={[{ target, label: literal(name) }]}
      onSent={onSent}
    />
  );
}
