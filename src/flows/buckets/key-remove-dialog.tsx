import type { Count } from '#domain/base/count.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import type { ServerMs } from '#domain/base/time.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { fullName } from '#text/name-label.ts';
import { useTranslation } from '#ui/translate.ts';
import { named, useQuestion } from '#flows/guard/questions.ts';
import { ConfirmDialog } from '#flows/account/confirm-dialog.tsx';
import { describeKeyFailure } from './use-key-write.ts';

export interface KeyRemoveDialogProps {
  readonly stream: StreamKey;
  readonly name: string;
  readonly kind: 'delete' | 'purge';
  /** The revision that the user saw. Any other revision is not removed. */
  readonly revision: Count;
  readonly seenAt: ServerMs;
  readonly onClose: () => void;
}

/** Deletes a key, or purges it with its history. */
export function KeyRemoveDialog({ stream, name, kind, revision, seenAt, onClose }: KeyRemoveDialogProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const question = useQuestion({ bucket: stream });
  return (
    <ConfirmDialog
      title={t(`buckets:keys.${kind}Title`, { key: fullName(name) })}
      body={t(`buckets:keys.${kind}Body`)}
      confirm={t(`buckets:keys.${kind}Do`)}
      toType={kind === 'purge' ? name : null}
      question={() =>
        question(kind === 'purge' ? 'keyPurge' : 'keyDelete', `guard:keyWrite.${kind}`, { name: named(name) })
      }
      onConfirm={() => ask('keyWrite', { stream, key: name, seenAt, write: { kind, revision } })}
      onClose={onClose}
      describe={describeKeyFailure}
    />
  );
}
