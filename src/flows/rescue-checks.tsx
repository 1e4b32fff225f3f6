import { rescueChecks, type Command } from '#domain/actions/commands/command.ts';
import { useTranslation } from '#ui/translate.ts';

type RescueChecksCommand = Extract<Command, { kind: 'metaRescue' }>;

export interface RescueChecksProps {
  readonly command: RescueChecksCommand;
  readonly onChange: (command: RescueChecksCommand) => void;
}

/** Conditions that only the operator can confirm: the missing servers are off and will stay off. */
export function RescueChecks({ command, onChange }: RescueChecksProps) {
  const { t } = useTranslation();
  return (
    <fieldset className="flex min-w-0 flex-col gap-2">
      <legend className="type-label pb-1 text-text-3">{t('effects:rescue.checks')}</legend>
      {rescueChecks.map((check) => (
        <label key={check} className="flex items-start gap-2">
          <input
            type="checkbox"
            className="mt-1 accent-accent"
            checked={command.checks.includes(check)}
            onChange={({ target }) => {
              const others = command.checks.filter((known) => known !== check);
              onChange({ ...command, checks: target.checked ? [...others, check] : others });
            }}
          />
          <span>{t(`effects:rescue.check.${check}`)}</span>
        </label>
      ))}
    </fieldset>
  );
}
