import { useId, useState, type DragEvent } from 'react';
import type { BackupFault, ChosenFile } from '#domain/backups/backup.ts';
import { maxBackupBytes } from '#domain/base/files.ts';
import { formatBytes } from '#text/format.ts';
import { formatList, formatNumber } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { droppedFiles, namedFiles } from '#ui/dropped-files.ts';
import { useTranslation } from '#ui/translate.ts';

/** Maximum files in a dropped folder. Enough for the backups of an account with a few thousand streams. */
const maxFiles = 20_000;
/** Maximum names listed; the rest are counted. */
const maxNamesShown = 4;

interface BackupFilesProps {
  /** The files last chosen. */
  readonly files: readonly ChosenFile[];
  readonly onFiles: (files: readonly ChosenFile[]) => void;
  readonly onFault: (fault: BackupFault) => void;
}

/** Picker and drop zone for a backup's files or their folder. */
export function BackupFiles({ files, onFiles, onFault }: BackupFilesProps) {
  const { t } = useTranslation();
  const id = useId();
  const [isOver, setOver] = useState(false);
  const drop = async (transfer: DataTransfer) => {
    const dropped = await droppedFiles(transfer, maxFiles).catch(() => 'unreadable' as const);
    if (dropped === 'unreadable') onFault(dropped);
    else if (dropped === null) onFault('mixed');
    else onFiles(dropped);
  };
  return (
    <div
      onDragOver={(event: DragEvent) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event: DragEvent) => {
        event.preventDefault();
        setOver(false);
        void drop(event.dataTransfer);
      }}
      data-testid="restore-file"
      className={`flex flex-col gap-2 rounded-control border border-dashed p-3 ${isOver ? 'border-accent bg-raised' : 'border-line-strong'}`}
    >
      <label htmlFor={id} className="type-label text-text-3">
        {t('restore:files')}
      </label>
      <input
        id={id}
        aria-describedby={`${id}-hints`}
        type="file"
        multiple
        className="type-small max-w-full text-text-2 file:mr-2 file:h-7 file:rounded-control file:border file:border-solid file:border-line-strong file:bg-panel file:px-2.5 file:text-text pointer-coarse:file:h-9"
        onChange={({ target }) => {
          if (target.files !== null && target.files.length > 0) onFiles(namedFiles(target.files));
        }}
      />
      <div id={`${id}-hints`} className="type-small text-text-3">
        <p>{t('restore:fileHint', { limit: formatBytes(maxBackupBytes) })}</p>
        <p>{t('restore:drop')}</p>
      </div>
      {files.length > 0 && (
        <p className="wrap-anywhere text-text-2">
          {t('restore:chosen', {
            names: formatList(
              [
                ...files.slice(0, maxNamesShown).map(({ name }) => fullName(name)),
                ...(files.length > maxNamesShown ? [`+${formatNumber(files.length - maxNamesShown)}`] : []),
              ],
              'comma',
            ),
            size: formatBytes(files.reduce((sum, { content }) => sum + content.size, 0)),
          })}
        </p>
      )}
    </div>
  );
}
