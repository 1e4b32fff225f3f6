import { backupCommands } from '#domain/backups/commands.ts';
import type { CrashRisk } from '#domain/actions/commands/refusal.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';

interface BackupFirstProps {
  readonly stream: StreamKey;
  /** What the backup is for, if the servers have a known fault. */
  readonly risk?: CrashRisk | undefined;
}

/** Advises a backup, with the command that makes one. */
export function BackupFirst({ stream, risk }: BackupFirstProps) {
  const { t } = useTranslation();
  const label = t('moves:backup.title');
  const inContext = useInContext();
  const place = streamPlace(stream);
  const text = inContext(backupCommands(place).backup, place.account);
  return (
    <Notice tone="warn" title={label} code={{ text, label, copy: t('ui:copy'), copied: t('ui:copied') }}>
      {risk !== undefined && <p>{t(`moves:risk.${risk}`)}</p>}
      <p>{t('moves:backup.how')}</p>
    </Notice>
  );
}
