import type { Command } from '../domain/actions/commands/command';
import { useMayRun } from '../state/sign-in/use-person';
import { Button } from '../ui/button';
import { useTranslation } from '../ui/translate';
import { commandMessageKey } from '../widgets/command-text';
import { useOpenCommand } from './open-command';
import type { TargetOption } from './target-choice';

export interface CommandButtonProps {
  /** `null` if not available now. */
  readonly command: Command | null;
  readonly name: string;
  readonly targets?: readonly TargetOption[];
  readonly size?: 'normal' | 'small';
  /** Overrides the default label for the command's kind. */
  readonly label?: string;
  /** Called when the dialog closes after the command was sent, whatever the outcome. */
  readonly onSent?: () => void;
}

/** Opens the plan of a command, if this page may run it. */
export function CommandButton({ command, name, targets = [], size = 'normal', label, onSent }: CommandButtonProps) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  const isAllowed = useMayRun(command?.kind ?? null);
  return (
    command !== null &&
    isAllowed && (
      <Button size={size} onClick={() => open({ command, name, targets, onSent })}>
        {label ?? t(`actions:button.${commandMessageKey(command)}`)}
      </Button>
    )
  );
}
