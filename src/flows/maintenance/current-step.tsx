import type { ReactNode } from 'react';
import type { ServerName } from '#domain/base/ids.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { literal } from '#text/literal.ts';
import { Mark } from '#ui/mark.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { PlanAnswer } from '#flows/plan/plan-answer.tsx';
import { PlanLayout } from '#flows/plan/plan-layout.tsx';
import { HostStep } from './host-step.tsx';
import { StepControls } from './step-controls.tsx';
import type { MaintenanceState } from './use-maintenance.ts';
import { verdictOf } from './verdict.ts';

interface CurrentStepProps {
  readonly state: MaintenanceState;
  readonly name: ServerName | null;
  readonly choices: ReactNode;
}

/** The page's one verdict, in large letters, with what to do next. */
export function CurrentStep({ state, name, choices }: CurrentStepProps) {
  const { t } = useTranslation();
  const { kind, tone, sentences } = verdictOf(t, state, { server: name, now: useNow() });
  const server = literal(name ?? '');
  const task = kind === 'safe' ? 'drain' : kind === 'down' && state.current?.id === 'start' ? 'start' : null;
  const clients = state.server?.load?.connections;
  // It locks no step, because older servers load a renewed operator JWT only by that very restart.
  const risk = state.decision?.startRisk;
  const warning = risk && state.choices.mode !== 'remove' ? describeFinding(t, risk) : null;
  const heading = kind === 'safe' && warning !== null ? 'renew' : kind;
  const headingTone = heading === 'renew' ? 'warn' : tone;
  const title = t(`maintenance:verdict.${heading}`, { server });
  const inDialog = (
    <div data-testid="evacuation-verdict" data-state={heading}>
      <Notice tone={headingTone} title={title}>
        {sentences.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </Notice>
    </div>
  );
  return (
    <section
      data-testid="maintenance-verdict"
      data-state={heading}
      data-server={name}
      className="focus-visible:outline-offset-8"
    >
      <PlanLayout
        text={null}
        answer={<PlanAnswer isVerdict tone={headingTone} title={title} more={sentences} />}
        choices={choices}
      >
        {warning !== null && (
          <Notice tone="warn" title={warning.title}>
            <p>{warning.risk}</p>
            <p>{warning.avoid}</p>
          </Notice>
        )}
        {task !== null && name !== null && <HostStep task={task} server={name} mode={state.choices.mode} />}
        {kind === 'safe' && (
          <p className="flex flex-wrap items-center gap-2">
            <Mark tone="busy" />
            <span className="flex-1">{t('maintenance:stop.waiting', { server })}</span>
            {clients !== undefined && (
              <span className="text-text-2">{t('maintenance:stop.clients', { count: clients, server })}</span>
            )}
          </p>
        )}
        <StepControls state={state} verdict={inDialog} />
      </PlanLayout>
    </section>
  );
}
