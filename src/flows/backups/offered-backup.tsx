import type { OfferedBackup, Outcome } from '#domain/actions/commands/command.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import type { Result } from '#lib/result.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { savedName } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { saveOnce, useSaveOnce } from '#flows/account/use-save-once.ts';

type Answer = Result<Outcome, OpError>;

function backupIn(answer: Answer): OfferedBackup | undefined {
  return answer.ok && answer.value.kind === 'notVerified' ? answer.value.backup : undefined;
}

/** For whoever gets an outcome, because its dialog may be closed by then. */
export function saveBackupOf(answer: Answer): void {
  const backup = backupIn(answer);
  if (backup) void saveOnce(backup.content, backup.name);
}

/** Hands over the backup that was taken before a change which is not verified. */
export function OfferedBackupNotice({ answer }: { readonly answer: Answer }) {
  const { t } = useTranslation();
  const backup = backupIn(answer);
  const { isExpired, saveAgain } = useSaveOnce(backup?.content ?? null, backup?.name ?? '');
  if (backup === undefined) return null;
  const file = { name: literal(savedName(backup.name)), size: formatBytes(backup.content.size) };
  return (
    <div className="mt-3" data-testid="offered-backup">
      {isExpired ? (
        <Notice tone="warn" title={t('moves:backup.expired')} />
      ) : (
        <Notice
          tone="unknown"
          title={t('moves:backup.offered')}
          actions={
            <Button size="small" onClick={saveAgain}>
              {t('backup:saveAgain')}
            </Button>
          }
        >
          <p className="type-mono wrap-anywhere">{t('client:file.chosen', file)}</p>
        </Notice>
      )}
    </div>
  );
}
