import { useState, type ReactNode } from 'react';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { type Result } from '#lib/result.ts';
import { Button } from '#ui/button.tsx';
import { InFooter } from '#ui/footer-slot.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { OutcomeView, SendingStatus } from '#flows/command-run-parts.tsx';
import { CommandPlan } from '#flows/plan/command-plan.tsx';
import { PlanAnswer } from '#flows/plan/plan-answer.tsx';
import { PlanPlace, targetOf } from '#flows/plan/plan-drawer.tsx';
import { useCommandRun } from '#flows/use-command-run.ts';
import { OpenCreated, type CreatedAsset } from './open-created.tsx';
import type { WizardProgress } from './wizard-form.ts';

interface SendPanelProps {
  readonly command: Command;
  /** The settings that it changes. */
  readonly differences: ReactNode;
  /** Why the command cannot be sent now; `null` if it can. */
  readonly refusal: string | null;
  readonly onProgress: (to: WizardProgress) => void;
  /** Link shown once the command may have taken effect. */
  readonly after: ReactNode;
  /** Opened once the command is verified; `null` when editing. */
  readonly created: CreatedAsset | null;
}

/** Plan, confirmation and outcome. This is the only part of a wizard that sends a command. */
export function SendPanel({ refusal, onProgress, ...rest }: SendPanelProps) {
  const { t } = useTranslation();
  const [isSent, setSent] = useState(false);
  // Keep the outcome visible after sending, even though the new asset now fails validation against itself: its name is
  // taken and its storage is used.
  const isRefused = refusal !== null && !isSent;
  return (
    <Panel title={t('wizard:step.review')} right={<PlanPlace target={targetOf(rest.command)} />}>
      {isRefused ? (
        <div className="flex flex-col gap-4">
          <PlanAnswer isRefusal tone="warn" title={refusal} />
          {rest.differences}
        </div>
      ) : (
        <Send
          {...rest}
          onProgress={(to) => {
            setSent(to !== 'typing');
            onProgress(to);
          }}
        />
      )}
    </Panel>
  );
}

function Send({ command: initial, differences, onProgress, after, created }: Omit<SendPanelProps, 'refusal'>) {
  const { t } = useTranslation();
  const run = useCommandRun(initial, (result) => {
    if (isVerified(result)) onProgress('done');
  });
  const { phase, send, again } = run;
  return (
    <div className="flex flex-col gap-4" data-testid="wizard-send" data-phase={phase.kind}>
      {phase.kind === 'plan' && (
        <CommandPlan
          run={run}
          within="review"
          subject={differences}
          onConfirm={(agreed) => {
            onProgress('sent');
            void send(agreed);
          }}
        />
      )}
      {phase.kind === 'sending' && (
        <InFooter>
          <SendingStatus isSent={phase.isSent} />
        </InFooter>
      )}
      {phase.kind === 'done' && (
        <>
          <div ref={scrollTo}>
            {created !== null && isVerified(phase.answer) ? (
              <OpenCreated created={created} outcome={<OutcomeView answer={phase.answer} />} />
            ) : (
              <OutcomeView answer={phase.answer} />
            )}
          </div>
          <InFooter>
            {wasNotApplied(phase.answer) ? (
              <Button
                look="primary"
                onClick={() => {
                  onProgress('typing');
                  again();
                }}
              >
                {t('wizard:review.again')}
              </Button>
            ) : (
              after
            )}
          </InFooter>
        </>
      )}
      {phase.kind !== 'plan' && differences}
    </div>
  );
}

/** The button can be pressed while the panel is out of view. */
function scrollTo(outcome: HTMLElement | null): void {
  outcome?.scrollIntoView({ block: 'nearest' });
}

function isVerified(answer: Result<Outcome, OpError>): boolean {
  return answer.ok && answer.value.kind === 'verified';
}

/** Whether the command was not sent or the server rejected it. An unknown outcome does not count. */
function wasNotApplied(answer: Result<Outcome, OpError>): boolean {
  return answer.ok && (answer.value.kind === 'aborted' || answer.value.kind === 'failed');
}
