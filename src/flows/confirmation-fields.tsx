import type { Plan } from '#domain/actions/commands/command.ts';
import { TextField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AuditOutageNotice } from './audit-outage.tsx';
import { isBlocked } from './blocked.ts';
import { confirmationPrompt, confirmationText } from './command-text.ts';
import type { TypedConfirmation } from './typed-confirmation.ts';

export interface ConfirmationFieldsProps {
  readonly plan: Plan;
  readonly typed: TypedConfirmation;
  readonly onType: (texts: TypedConfirmation) => void;
}

/** What the user has to agree to before a plan is sent. */
export function ConfirmationFields({ plan, typed, onType }: ConfirmationFieldsProps) {
  return (
    <>
      {plan.auditOutage !== undefined && !isBlocked(plan) && (
        <AuditOutageNotice
          outage={plan.auditOutage}
          isConfirmed={typed.isEmergency === true}
          onConfirm={(isEmergency) => onType({ ...typed, isEmergency })}
        />
      )}
      <TypedFields plan={plan} typed={typed} onType={onType} />
    </>
  );
}

/** Requires typing names and numbers when data is at risk, since a click is too easy to make by mistake. */
function TypedFields({ plan, typed, onType }: ConfirmationFieldsProps) {
  const { t } = useTranslation();
  const wanted = confirmationText(plan);
  if (wanted === null) return null;
  const asksAccounts = plan.effect.kind === 'serverGoes' && plan.effect.unknownAccounts.length > 0;
  return (
    <>
      {asksAccounts && (
        <TextField
          label={t('actions:accounts')}
          mono
          value={typed.accounts}
          onChange={(event) => onType({ ...typed, accounts: event.target.value })}
        />
      )}
      <TextField
        label={t('actions:confirmation')}
        hint={confirmationPrompt(t, plan, wanted)}
        mono
        value={typed.target}
        onChange={(event) => onType({ ...typed, target: event.target.value })}
      />
    </>
  );
}
