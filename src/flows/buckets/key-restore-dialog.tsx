import type { KeyEntry } from '#domain/buckets/buckets.ts';
import { formatCount } from '#text/format.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { named, useQuestion } from '#flows/guard/questions.ts';
import { ConflictView, KeyValue, Lifetime, type KeyPlace } from './key-value.tsx';
import { describeKeyFailure, useKeyWrite, type SeenValue } from './use-key-write.ts';

export interface KeyRestoreDialogProps extends KeyPlace {
  readonly restored: KeyEntry;
  /** What it replaces. `null`: the key has no value. */
  readonly current: SeenValue | null;
  readonly onClose: () => void;
}

/** Writes an earlier value as a new revision. */
export function KeyRestoreDialog({ restored, current, onClose, ...place }: KeyRestoreDialogProps) {
  const { t } = useTranslation();
  const { stream, name } = place;
  const question = useQuestion({ bucket: stream });
  const { write, isBusy, problem, conflict } = useKeyWrite(stream, onClose);
  const replaced = conflict === null ? current : conflict.theirs;
  // A lease must not become permanent.
  const ttl = replaced?.ttl ?? restored.ttl;
  const revision = formatCount(restored.revision);
  const titles = [t('buckets:keys.current'), t('buckets:keys.numbered', { revision })] as const;
  return (
    <Dialog
      place="drawer"
      title={t('buckets:keys.restoreTitle', { key: fullName(name), revision })}
      closeLabel={t('buckets:close')}
      onClose={onClose}
      actions={
        <>
          <Button
            key={String(conflict?.theirs?.revision)}
            autoFocus={conflict !== null}
            look={conflict === null ? 'normal' : 'primary'}
            onClick={onClose}
          >
            {t('buckets:cancel')}
          </Button>
          <GuardedButton
            look={conflict === null ? 'primary' : 'normal'}
            question={() => question('keyPut', 'guard:keyWrite.put', { name: named(name) })}
            onConfirm={() => void write(name, restored.value, replaced, ttl)}
          >
            {t(
              isBusy
                ? 'buckets:keys.writing'
                : conflict?.theirs
                  ? 'buckets:keys.conflict.overwrite'
                  : 'buckets:keys.restoreDo',
            )}
          </GuardedButton>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {problem !== null && <Notice tone="crit" announce title={describeKeyFailure(t, problem)} />}
        {conflict === null ? (
          <>
            <p className="text-text-2">{t('buckets:keys.restoreBody')}</p>
            <KeyValue
              {...place}
              value={restored.value}
              compared={current ? { before: current.value, titles } : undefined}
            />
          </>
        ) : (
          <ConflictView {...place} conflict={conflict} />
        )}
        <Lifetime stream={stream} ttl={ttl} />
      </div>
    </Dialog>
  );
}
