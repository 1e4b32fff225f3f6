import { useState, type ReactNode } from 'react';
import type { Command, Outcome } from '#domain/actions/commands/command.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { ok, type Result } from '#lib/result.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ConfirmCommandButton, OutcomeView, PlanOrPlaceholder, SendingStatus } from '#flows/command-run-parts.tsx';
import { ConfirmationFields } from '#flows/confirmation-fields.tsx';
import { useCommandRun } from '#flows/use-command-run.ts';
import { OpenCreated, type CreatedAsset } from './open-created.tsx';
import { InFooter } from './wizard-footer.tsx';
import type { WizardProgress } from './wizard-form.ts';

interface SendPanelProps {
  readonly command: Command;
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
  const [isSent, setSent] = useState(false);
  // Keep the outcome visible after sending, even though the new asset now fails validation against itself: its name is
  // taken and its storage is used.
  if (refusal !== null && !isSent) return <Notice tone="warn" title={refusal} />;
  return (
    <Send
      {...rest}
      onProgress={(to) => {
        setSent(to !== 'typing');
        onProgress(to);
      }}
    />
  );
}

function Send({ command: initial, onProgress, after, created }: Omit<SendPanelProps, 'refusal'>) {
  const { t } = useTranslation();
  const { command, answer, plan, phase, typed, type, send, again } = useCommandRun(initial, (result) => {
    if (isVerified(result)) onProgress('done');
  });
  return (
    <Panel title={t('wizard:review.send')}>
      <div className="flex flex-col gap-4" data-testid="wizard-send" data-phase={phase.kind}>
        {phase.kind === 'plan' && (
          <>
            {/* The request and the command line are in the export block. */}
            <PlanOrPlaceholder answer={plan === null ? answer : ok({ ...plan, request: null, cli: '' })} />
            {plan !== null && <ConfirmationFields plan={plan} typed={typed} onType={type} />}
            <p className="text-text-3">{t('wizard:review.notYet')}</p>
            <InFooter>
              {plan !== null && (
                <ConfirmCommandButton
                  plan={plan}
                  command={command}
                  typed={typed}
                  onConfirm={(agreed) => {
                    onProgress('sent');
                    void send(agreed);
                  }}
                />
              )}
            </InFooter>
          </>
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
      </div>
    </Panel>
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
