import type { UnknownField } from '../../domain/config/schema/read';
import { Button } from '../../ui/button';
import { Notice } from '../../ui/notice';
import { useTranslation } from '../../ui/translate';
import { pathsText } from './import-fault-text';

interface UnknownFieldsNoticeProps {
  readonly unknown: readonly UnknownField[];
  /** `null`: servers told them, and an update that left them out would reset them. */
  readonly leaveOut: (() => void) | null;
}

/** Fields that are sent though this console does not know them, and the way out where a server refuses them. */
export function UnknownFieldsNotice({ unknown, leaveOut }: UnknownFieldsNoticeProps) {
  const { t } = useTranslation();
  if (unknown.length === 0) return null;
  return (
    <Notice
      tone="unknown"
      title={t('wizard:review.kept', { fields: pathsText(unknown) })}
      {...(leaveOut === null
        ? {}
        : {
            actions: (
              <Button size="small" onClick={leaveOut}>
                {t('wizard:review.leaveOut')}
              </Button>
            ),
          })}
    />
  );
}
