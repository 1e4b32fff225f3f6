import { Undo2 } from 'lucide-react';
import { useState } from 'react';
import * as v from 'valibot';
import { isKey, type KeyEntry } from '#domain/buckets/buckets.ts';
import { expiryOf } from '#domain/buckets/key-expiry.ts';
import type { Count } from '#domain/base/count.ts';
import { invalidateAccountQuery, useAccountQuery } from '#state/account/use-account-query.ts';
import { useMay, useMayRemove } from '#state/sign-in/use-person.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Message } from '#ui/message.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { Age } from '#widgets/age.tsx';
import { Name } from '#widgets/name.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { useStepKeys } from '#flows/messages/message-reader.tsx';
import { SidePane } from '#flows/messages/split-view.tsx';
import { TimeLeft } from './key-columns.tsx';
import { KeyHistory } from './key-history.tsx';
import { KeyRemoveDialog, type KeyRemoveDialogProps } from './key-remove-dialog.tsx';
import { KeyRestoreDialog, type KeyRestoreDialogProps } from './key-restore-dialog.tsx';
import { KeyValue, type KeyPlace } from './key-value.tsx';
import { KeyWriteDialog } from './key-write-dialog.tsx';
import { useBucketLimits, useHeldKeys } from './use-held-keys.ts';
import { useWriteRefusal } from './use-write-refusal.ts';

interface KeyPanelProps extends KeyPlace {
  /** The latest revision seen by the watch; a change triggers a refetch. `null` if unknown. */
  readonly revision: Count | null;
  readonly isConnected: boolean;
  readonly onClose: () => void;
}

/** In ms. A key may change a thousand times a second. */
const refetchThrottleMs = 2000;
const noEntries: readonly KeyEntry[] = [];

/** Shows a key's value, history and actions. */
export function KeyPanel({ revision, isConnected, onClose, ...place }: KeyPanelProps) {
  const { t } = useTranslation();
  const { stream, name } = place;
  const [isWriting, setWriting] = useKeptState(`write key\n${stream}\n${name}`, v.boolean(), () => false);
  const mayWrite = useMay('query:keyWrite');
  const mayPurge = useMayRemove();
  const noWrites = useWriteRefusal(stream);
  const [removal, setRemoval] = useState<Pick<KeyRemoveDialogProps, 'kind' | 'revision' | 'seenAt'> | null>(null);
  const [restoring, setRestoring] = useState<Pick<KeyRestoreDialogProps, 'restored' | 'current'> | null>(null);
  const [picked, pick] = useState<Count | null>(null);
  useStepKeys(null, null, onClose);
  // The watched revision is part of the query, so a change refetches. It is throttled because each fetch creates a
  // consumer.
  const seen = useThrottled(revision === null ? '' : String(revision), refetchThrottleMs);
  const answer = useAccountQuery('keyHistory', { stream, key: name, seen }, { enabled: isConnected });
  const limits = useBucketLimits(stream);
  const entries = useHeldKeys(answer?.ok === true ? answer.value : noEntries, limits);
  const [newest] = entries;
  const selected = entries.find((entry) => entry.revision === picked) ?? newest;
  // What is stored under the name of another bucket is no value to this bucket's clients.
  const current = newest?.operation === 'put' && newest.storedAs === undefined ? newest : null;
  const expiry = newest?.operation === 'put' ? expiryOf(newest, limits) : null;
  const close = () => {
    setWriting(false);
    setRemoval(null);
    setRestoring(null);
    // For a key outside the watch pattern, nothing else signals the write.
    invalidateAccountQuery('keyHistory');
  };
  const unread = answer?.ok === true ? undefined : t('buckets:keys.valueUnknown');
  const refused = noWrites ?? (isConnected ? unread : t('client:connection.refused'));
  // A purge would leave what is stored under another name, though it promises all revisions.
  const unremovable = (kind: 'delete' | 'purge') => {
    const origin = (kind === 'purge' ? entries.find(({ storedAs }) => storedAs) : newest)?.storedAs;
    return refused ?? (origin && t('buckets:keys.storedAs', { origin: literal(origin) }));
  };
  const remove = (kind: 'delete' | 'purge', { revision: shown, at }: KeyEntry) => (
    <Button look="quiet" refused={unremovable(kind)} onClick={() => setRemoval({ kind, revision: shown, seenAt: at })}>
      {t(`buckets:keys.${kind}`)}
    </Button>
  );
  return (
    <SidePane
      isWide
      testId="key-panel"
      title={<Name text={name} className="font-mono" />}
      onClose={onClose}
      actions={
        mayWrite && (
          <>
            <Button className="mr-auto" refused={refused} onClick={() => setWriting(true)}>
              {t('buckets:keys.edit')}
            </Button>
            {newest?.operation === 'put' && remove('delete', newest)}
            {newest !== undefined && mayPurge && remove('purge', newest)}
          </>
        )
      }
    >
      <div className="flex flex-col gap-3" data-testid="key-value" data-revision={String(newest?.revision ?? '')}>
        {answer === null &&
          (isConnected ? <Skeleton label={t('model:loading')} lines={3} /> : <p className="text-text-2">{unread}</p>)}
        {answer?.ok === false && (
          <p role="alert" className="text-warn-ink">
            {isKey(name) ? describeQueryFailure(t, answer.error) : t('buckets:keys.unaddressable')}
          </p>
        )}
        {answer?.ok === true && newest === undefined && <p className="text-text-2">{t('buckets:keys.gone')}</p>}
        {newest !== undefined && selected !== undefined && (
          <>
            <p className="type-small flex flex-wrap gap-x-3 text-text-2">
              <span>
                {newest.operation === 'put'
                  ? formatBytes(newest.size)
                  : t(`buckets:keys.operation.${newest.operation}`)}
              </span>
              <Age at={newest.at + limits.clockShift} ago />
              {expiry !== null && (
                <span className="text-text">
                  <Message
                    id="buckets:keys.expires"
                    elements={{ time: <TimeLeft until={expiry + limits.clockShift} /> }}
                  />
                </span>
              )}
            </p>
            <KeyHistory
              {...{ entries, selected }}
              onSelect={(entry) => pick(entry === newest ? null : entry.revision)}
              action={
                mayWrite &&
                selected.operation === 'put' &&
                !selected.isOmitted && (
                  <Button
                    size="small"
                    look="primary"
                    refused={refused}
                    onClick={() => setRestoring({ restored: selected, current })}
                  >
                    <Undo2 size={12} aria-hidden />
                    {t('buckets:keys.restore')}
                  </Button>
                )
              }
            />
            <Revision {...place} entry={selected} newest={newest} />
          </>
        )}
      </div>
      {isWriting && mayWrite && <KeyWriteDialog {...place} current={current} onClose={close} />}
      {restoring !== null && (
        <KeyRestoreDialog
          {...place}
          {...restoring}
          onClose={() => {
            close();
            pick(null);
          }}
        />
      )}
      {removal !== null && <KeyRemoveDialog {...place} {...removal} onClose={close} />}
    </SidePane>
  );
}

/** The value of a revision, or how the current one differs from it. */
function Revision({ entry, newest, ...place }: KeyPlace & { readonly entry: KeyEntry; readonly newest: KeyEntry }) {
  const { t } = useTranslation();
  const [view, setView] = useState<'difference' | 'value'>('difference');
  if (entry.operation !== 'put') return null;
  if (entry.isOmitted)
    return <p className="text-text-2">{t('buckets:keys.valueOmitted', { sequence: String(entry.revision) })}</p>;
  const canCompare = entry !== newest && newest.operation === 'put';
  const titles = [
    t('buckets:keys.numbered', { revision: formatCount(entry.revision) }),
    t('buckets:keys.current'),
  ] as const;
  const isCompared = canCompare && view === 'difference';
  return (
    <div className="flex flex-col gap-2">
      {canCompare && (
        <Segmented
          label={titles[0]}
          current={view}
          options={[
            { id: 'difference', label: t('messages:body.difference') },
            { id: 'value', label: t('buckets:keys.value') },
          ]}
          onChoose={setView}
        />
      )}
      <div data-testid="key-body">
        <KeyValue
          {...place}
          value={(isCompared ? newest : entry).value}
          compared={isCompared ? { before: entry.value, titles } : undefined}
        />
      </div>
    </div>
  );
}
