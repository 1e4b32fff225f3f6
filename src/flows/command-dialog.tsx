import type { Command } from '#domain/actions/commands/command.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { useTranslation } from '#ui/translate.ts';
import { commandMessageKey } from '#widgets/command-text.ts';
import { ConfirmCommandButton, OutcomeView, PlanOrPlaceholder, SendingStatus } from './command-run-parts.tsx';
import { ConfirmationFields } from './confirmation-fields.tsx';
import { PreviousCopyNotice, usePreviousCopy } from './handovers/previous-copy-notice.tsx';
import { RequestAndCli } from './plan-view.tsx';
import { TargetChoice, type TargetOption } from './target-choice.tsx';
import { useCommandRun } from './use-command-run.ts';

export interface CommandDialogProps {
  readonly initial: Command;
  /** The name of the target, as shown in the title. */
  readonly name: string;
  /** Servers to choose from if the command applies to one replica. */
  readonly targets: readonly TargetOption[];
  /** `wasSent`: the user went past the plan. */
  readonly onClose: (wasSent: boolean) => void;
}

/**
 * Shows the plan, the confirmation and the outcome. The dialog stays open until the user closes it, so that the outcome
 * can be read.
 */
export function CommandDialog({ initial, name, targets, onClose }: CommandDialogProps) {
  const { t } = useTranslation();
  const { command, answer, plan, phase, typed, choose, type, send } = useCommandRun(initial);
  const previous = usePreviousCopy(command.kind === 'streamDelete' ? command.stream : null);
  const close = () => onClose(phase.kind !== 'plan');
  const outcome = phase.kind === 'done' && phase.answer.ok ? phase.answer.value : null;
  const hasBackupFailed = outcome?.kind === 'aborted' && outcome.reason === 'backupFailed';
  return (
    <Dialog
      place="drawer"
      title={t(`actions:title.${commandMessageKey(command)}`, { name: literal(name) })}
      closeLabel={t('actions:close')}
      onClose={close}
      actions={
        <>
          <Button onClick={close}>{t(phase.kind === 'plan' ? 'actions:cancel' : 'actions:close')}</Button>
          {phase.kind === 'plan' && plan !== null && previous?.only !== 'comparing' && (
            <ConfirmCommandButton
              plan={plan}
              command={command}
              typed={typed}
              onConfirm={(agreed) => void send(agreed)}
            />
          )}
        </>
      }
    >
      {phase.kind === 'plan' && (
        <div className="flex flex-col gap-4">
          <TargetChoice command={command} plan={plan} targets={targets} onChange={choose} />
          {previous && <PreviousCopyNotice {...previous} />}
          <PlanOrPlaceholder answer={answer} />
          {plan !== null && <ConfirmationFields plan={plan} typed={typed} onType={type} />}
        </div>
      )}
      {phase.kind === 'sending' && <SendingStatus isSent={phase.isSent} />}
      {phase.kind === 'done' && (
        <div className="flex flex-col gap-4">
          <OutcomeView answer={phase.answer} />
          {plan !== null && hasBackupFailed && <RequestAndCli plan={plan} isByHand />}
        </div>
      )}
    </Dialog>
  );
}
