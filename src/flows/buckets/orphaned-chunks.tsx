import { useEffect, useState } from 'react';
import { bucketOf } from '#domain/base/bucket-names.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { invalidateAccountQuery, useAccountQuery, useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useJob } from '#state/actions/use-job.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { formatBytes } from '#text/format.ts';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useQuestion } from '#flows/guard/questions.ts';
import { ConfirmDialog } from '#flows/account/confirm-dialog.tsx';

/** In ms. Each run scans the whole store. */
const scanIntervalMs = 60_000;

/** Shows the chunks left behind by interrupted uploads and offers to remove them. */
export function OrphanedChunksNotice({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const answer = useAccountQuery('orphanedChunks', { stream }, { every: scanIntervalMs });
  const { state } = useJob('upload', stream).view;
  // An upload adds or removes chunks.
  useEffect(() => invalidateAccountQuery('orphanedChunks'), [state]);
  const mayRemove = useMay('query:removeOwnerless');
  const question = useQuestion({ bucket: stream });
  const [isRemoving, setRemoving] = useState(false);
  const [left, setLeft] = useState(0);
  if (answer?.ok !== true) return null;
  const found = answer.value;
  if (found === null) return <p className="text-text-2">{t('buckets:objects.orphaned.unknown')}</p>;
  const { old, young, isCut } = found;
  const { name: streamName } = streamPlace(stream);
  const bytes = formatBytes(old.bytes);
  const remove = async () => {
    const removed = await ask('removeOwnerless', { stream });
    if (removed.ok) setLeft(removed.value.left);
    invalidateAccountQuery('orphanedChunks');
    return removed;
  };
  return (
    <div className="contents" data-testid="ownerless-pieces" data-old={old.bytes} data-young={young.bytes}>
      {old.uploads > 0 && (
        <Notice
          tone="warn"
          title={t(isCut ? 'buckets:objects.orphaned.oldMore' : 'buckets:objects.orphaned.old', { bytes })}
          actions={
            mayRemove && <Button onClick={() => setRemoving(true)}>{t('buckets:objects.orphaned.remove')}</Button>
          }
        >
          {joinSentences([
            t('buckets:objects.orphaned.oldBody', { count: old.uploads }),
            left > 0 ? t('buckets:objects.orphaned.left', { count: left }) : '',
          ])}
        </Notice>
      )}
      {young.uploads > 0 && (
        <p className="text-text-2">{t('buckets:objects.orphaned.young', { bytes: formatBytes(young.bytes) })}</p>
      )}
      {isRemoving && (
        <ConfirmDialog
          title={t('buckets:objects.orphaned.removeTitle', { bytes })}
          body={t('buckets:objects.orphaned.removeBody')}
          confirm={t('buckets:objects.orphaned.removeDo')}
          toType={bucketOf(streamName)?.name ?? streamName}
          question={() => question('removeOwnerless', 'guard:removeOwnerless')}
          onConfirm={remove}
          onClose={() => setRemoving(false)}
        />
      )}
    </div>
  );
}
