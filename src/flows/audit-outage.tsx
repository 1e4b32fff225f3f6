import { mayConfirmEmergency } from '#contract/command-rights.ts';
import type { AuditOutage } from '#domain/actions/commands/command.ts';
import { useRights } from '#state/sign-in/use-person.ts';
import { CheckField } from '#ui/choice-field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface AuditOutageNoticeProps {
  readonly outage: AuditOutage;
  readonly isConfirmed: boolean;
  readonly onConfirm: (isConfirmed: boolean) => void;
}

/** Says that the required audit stream would stop an action, and lets an administrator send it anyway. */
export function AuditOutageNotice({ outage, isConfirmed, onConfirm }: AuditOutageNoticeProps) {
  const { t } = useTranslation();
  const rights = useRights();
  return (
    <Notice tone="warn" title={t(`actions:auditOutage.${outage}`)}>
      <div className="flex flex-col gap-2">
        <p>{t('actions:auditOutage.required')}</p>
        {rights !== null && mayConfirmEmergency(rights) ? (
          <CheckField
            label={t('actions:auditOutage.confirm')}
            hint={t('actions:auditOutage.later')}
            checked={isConfirmed}
            onChecked={onConfirm}
          />
        ) : (
          <p>{t('actions:auditOutage.ask')}</p>
        )}
      </div>
    </Notice>
  );
}
