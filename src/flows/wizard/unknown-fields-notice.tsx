import type { UnknownField } from '#domain/config/schema/read.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { pathsText } from './import-fault-text.ts';

interface UnknownFieldsNoticeProps {
  readonly unknown: readonly UnknownField[];
  /** `null` if the servers reported these fields: an update that omitted them would reset them. */
  readonly leaveOut: (() => void) | null;
}

/**
 * Lists fields that are sent although the console does not know them, and offers to omit them in case a server rejects
 * them.
 */
export function UnknownFieldsNotice({ unknown, leaveOut }: UnknownFieldsNoticeProps) {
  const { t } = useTranslation();
  if (unknown.length === 0) return null;
  return (
    <Notice
      tone="unknown"
      title={t('wizard:review.kept', { fields: pathsText(unknown) })}
      actions={
        leaveOut === null ? undefined : (
          <Button size="small" onClick={leaveOut}>
            {t('wizard:review.leaveOut')}
          </Button>
        )
      }
    />
  );
}
