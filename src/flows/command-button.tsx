import type { Command } from '#domain/actions/commands/command.ts';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { commandMessageKey } from '#widgets/command-text.ts';
import { useOpenCommand } from './open-command.ts';
import type { TargetOption } from './target-choice.tsx';

export interface CommandButtonProps {
  /** `null` if not available now. */
  readonly command: Command | null;
  readonly name: string;
  readonly targets?: readonly TargetOption[];
  readonly look?: 'normal' | 'primary';
  readonly size?: 'normal' | 'small';
  /** Overrides the default label for the command's kind. */
  readonly label?: string;
  /** Called when the dialog closes after the command was sent, whatever the outcome. */
  readonly onSent?: () => void;
}

/** Opens the plan of a command, if this page may run it. */
export function CommandButton(props: CommandButtonProps) {
  const { command, name, targets = [], look = 'normal', size = 'normal', label, onSent } = props;
  const { t } = useTranslation();
  const open = useOpenCommand();
  const isAllowed = useMayRun(command?.kind ?? null);
  return (
    command !== null &&
    isAllowed && (
      <Button look={look} size={size} onClick={() => open({ command, name, targets, onSent })}>
        {label ?? t(`actions:button.${commandMessageKey(command)}`)}
      </Button>
    )
  );
}
