import { useId, useState } from 'react';
import * as v from 'valibot';
import { maxDownloadBytes, type ListedObject } from '#domain/buckets/buckets.ts';
import { entryOf } from '#domain/buckets/object-entry.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useJob } from '#state/actions/use-job.ts';
import { useMayRemove } from '#state/sign-in/use-person.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { FileField, TextField } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { named, useQuestion } from '#flows/guard/questions.ts';
import { NewVersionNotice } from '#flows/new-version-notice.tsx';
import { useTypedName } from '#flows/use-typed-name.tsx';

export interface UploadDialogProps {
  readonly stream: StreamKey;
  readonly known: readonly ListedObject[];
  readonly onClose: () => void;
}

/** Uploads a file to an object store. The file is read chunk by chunk while it is sent. */
export function UploadDialog({ stream, known, onClose }: UploadDialogProps) {
  const { t } = useTranslation();
  const form = useId();
  const upload = useJob('upload', stream);
  const [file, setFile] = useState<File | null>(null);
  const [name, setName] = useKeptState(`object name\n${stream}`, v.string(), () => '');
  const [description, setDescription] = useKeptState(`object description\n${stream}`, v.string(), () => '');
  const isReady = file !== null && name.trim() !== '';
  const limit = formatBytes(maxDownloadBytes);
  const question = useQuestion({ bucket: stream });
  const wanted = entryOf(name.trim());
  const listed = known.find(({ entry }) => entry === wanted);
  // The list goes on changing. Only the object as it was when the form first named it may be replaced.
  const [replaced, setReplaced] = useState(listed);
  if (replaced?.entry !== listed?.entry) setReplaced(listed);
  const isTaken = replaced !== undefined;
  const mayReplace = useMayRemove();
  const typed = useTypedName(name.trim());
  const replacing = !isTaken ? undefined : mayReplace ? typed.refused : t('removal:needsRight');
  const start = () => {
    if (!isReady || replacing !== undefined) return;
    const replaces = isTaken && { replaces: replaced.revision, modified: replaced.modified };
    upload.start({ kind: 'upload', args: { stream, name: name.trim(), description, content: file, ...replaces } });
    onClose();
  };
  return (
    <Dialog
      place="drawer"
      title={t('buckets:objects.uploadTitle')}
      closeLabel={t('buckets:close')}
      onClose={onClose}
      holdsText
      actions={
        <>
          <Button onClick={onClose}>{t('buckets:cancel')}</Button>
          <GuardedButton
            type="submit"
            form={form}
            look="primary"
            refused={isReady ? replacing : t('buckets:objects.incomplete')}
            question={() => question('objectUpload', 'guard:upload', { name: named(name.trim()) })}
            onConfirm={start}
          >
            {t('buckets:objects.uploadDo')}
          </GuardedButton>
        </>
      }
    >
      <form id={form} noValidate className="flex flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
        <NewVersionNotice />
        <FileField
          label={t('buckets:objects.file')}
          hint={
            file === null
              ? t('buckets:objects.fileLimit', { limit })
              : t('client:file.chosen', { name: literal(file.name), size: formatBytes(file.size) })
          }
          onFile={(chosen) => {
            setFile(chosen);
            // Default to the file name unless the user typed a name.
            if (chosen !== null && (name === '' || name === file?.name)) setName(chosen.name);
          }}
        />
        {file !== null && file.size > maxDownloadBytes && (
          <Notice tone="warn" announce title={t('buckets:objects.beyondDownload')}>
            {t('buckets:objects.beyondDownloadBody', { limit })}
          </Notice>
        )}
        <TextField
          label={t('buckets:objects.name')}
          mono
          value={name}
          {...(isTaken ? { hint: t('buckets:objects.replaces') } : {})}
          onChange={(event) => setName(event.target.value)}
        />
        <TextField
          label={t('buckets:objects.description')}
          value={description}
          onChange={(event) => setDescription(event.target.value)}
        />
        {isTaken && mayReplace && typed.field}
      </form>
    </Dialog>
  );
}
