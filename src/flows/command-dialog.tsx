import type { Command } from '#domain/actions/commands/command.ts';
import { literal } from '#text/literal.ts';
import type { ManualSection } from '#text/manual.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { commandMessageKey } from '#widgets/command-text.ts';
import { OutcomeView, SendingStatus } from './command-run-parts.tsx';
import { PreviousCopyNotice, usePreviousCopy } from './handovers/previous-copy-notice.tsx';
import { CommandPlan } from './plan/command-plan.tsx';
import { commandSection } from './plan/manual-section.ts';
import { PlanDrawer, targetOf } from './plan/plan-drawer.tsx';
import { RequestAndCli } from './plan/request-and-cli.tsx';
import { TargetChoice, type TargetOption } from './target-choice.tsx';
import { useCommandRun } from './use-command-run.ts';

export interface CommandDialogProps {
  readonly initial: Command;
  /** The name of the target, as shown in the title. */
  readonly name: string;
  /** Of the dialog and of its button, where those of the command's kind would not say what it is for. */
  readonly title?: string;
  readonly label?: string | undefined;
  readonly manual?: ManualSection;
  /** Servers to choose from if the command applies to one replica. */
  readonly targets: readonly TargetOption[];
  /** `wasSent`: the user went past the plan. */
  readonly onClose: (wasSent: boolean) => void;
}

/**
 * Shows the plan, the confirmation and the outcome. The dialog stays open until the user closes it, so that the outcome
 * can be read.
 */
export function CommandDialog({ initial, name, title, label, manual, targets, onClose }: CommandDialogProps) {
  const { t } = useTranslation();
  const run = useCommandRun(initial);
  const { command, plan, phase, choose, send } = run;
  const previous = usePreviousCopy(command.kind === 'streamDelete' ? command.stream : null);
  const close = () => onClose(phase.kind !== 'plan');
  const outcome = phase.kind === 'done' && phase.answer.ok ? phase.answer.value : null;
  const hasBackupFailed = outcome?.kind === 'aborted' && outcome.reason === 'backupFailed';
  return (
    <PlanDrawer
      manual={manual ?? commandSection(command)}
      target={targetOf(command)}
      title={title ?? t(`actions:title.${commandMessageKey(command)}`, { name: literal(name) })}
      onClose={close}
      actions={<Button onClick={close}>{t(phase.kind === 'plan' ? 'actions:cancel' : 'actions:close')}</Button>}
    >
      {phase.kind === 'plan' && (
        <CommandPlan
          run={run}
          choices={<TargetChoice command={command} plan={plan} targets={targets} onChange={choose} />}
          subject={previous && <PreviousCopyNotice {...previous} />}
          label={label}
          onConfirm={previous?.only === 'comparing' ? null : (agreed) => void send(agreed)}
        />
      )}
      {phase.kind === 'sending' && <SendingStatus isSent={phase.isSent} />}
      {phase.kind === 'done' && (
        <div className="flex flex-col gap-4">
          <OutcomeView answer={phase.answer} />
          {plan !== null && hasBackupFailed && <RequestAndCli plan={plan} isByHand />}
        </div>
      )}
    </PlanDrawer>
  );
}
