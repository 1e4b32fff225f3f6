import { subjectOfKey } from '#domain/base/bucket-names.ts';
import { MessageBody } from '#flows/messages/protobuf/message-body.tsx';
import type { HeaderFields } from '#domain/messages/bodies/body-start.ts';
import { useState } from 'react';
import * as v from 'valibot';
import { previewOf } from '#domain/messages/bodies/preview.ts';
import { isKey, type KeyEntry } from '#domain/buckets/buckets.ts';
import type { Count } from '#domain/base/count.ts';
import { type StreamKey, streamPlace } from '#domain/base/ids.ts';
import { invalidateAccountQuery, useAccountQuery } from '#state/account/use-account-query.ts';
import { useMay, useMayRemove } from '#state/sign-in/use-person.ts';
import { useKeptState } from '#state/stored/kept-input.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { saveFile } from '#ui/save-file.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { PreviewText } from '#widgets/messages/preview-text.tsx';
import { Name } from '#widgets/name.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { KeyRemoveDialog, type KeyRemoveDialogProps } from './key-remove-dialog.tsx';
import { KeyWriteDialog } from './key-write-dialog.tsx';
import { useMirrorRefusal } from './use-mirror-refusal.ts';

export interface KeyPanelProps {
  readonly stream: StreamKey;
  readonly name: string;
  /** The latest revision seen by the watch; a change triggers a refetch. `null` if unknown. */
  readonly revision: Count | null;
  readonly isConnected: boolean;
}

/** In ms. A key may change a thousand times a second. */
const refetchThrottleMs = 2000;

/** Shows a key's value, history and actions. */
export function KeyPanel({ stream, name, revision, isConnected }: KeyPanelProps) {
  const { t } = useTranslation();
  const [isWriting, setWriting] = useKeptState(`write key\n${stream}\n${name}`, v.boolean(), () => false);
  const mayWrite = useMay('query:keyWrite');
  const mayPurge = useMayRemove();
  const asMirror = useMirrorRefusal(stream);
  const [removal, setRemoval] = useState<Pick<KeyRemoveDialogProps, 'kind' | 'revision' | 'seenAt'> | null>(null);
  // The watched revision is part of the query, so a change refetches. It is throttled because each fetch creates a
  // consumer.
  const seen = useThrottled(revision === null ? '' : String(revision), refetchThrottleMs);
  const answer = useAccountQuery('keyHistory', { stream, key: name, seen }, { enabled: isConnected });
  const entries = answer?.ok === true ? answer.value : null;
  const newest = entries?.[0];
  const keyExists = newest !== undefined && newest.operation === 'put';
  const close = () => {
    setWriting(false);
    setRemoval(null);
    // For a key outside the watch pattern, nothing else signals the write.
    invalidateAccountQuery('keyHistory');
  };
  const unread = t(answer === null && isConnected ? 'buckets:keys.valueReading' : 'buckets:keys.valueUnknown');
  const refused = !isConnected ? t('client:connection.refused') : entries === null ? unread : undefined;
  return (
    <div className="flex min-w-0 flex-col gap-4">
      <Panel title={<Name text={name} className="type-mono" />}>
        <div
          className="flex flex-col gap-3"
          data-testid="key-value"
          data-revision={newest === undefined ? '' : String(newest.revision)}
        >
          {answer === null && <ValuePlaceholder isConnected={isConnected} />}
          {answer?.ok === false && (
            <p role="alert" className="text-warn-ink">
              {isKey(name) ? describeQueryFailure(t, answer.error) : t('buckets:keys.unaddressable')}
            </p>
          )}
          {answer?.ok === true && !keyExists && <p className="text-text-2">{t('buckets:keys.gone')}</p>}
          {keyExists && (
            <>
              <KeyValues
                items={[
                  { label: t('buckets:keys.revision'), value: formatCount(newest.revision) },
                  { label: t('buckets:keys.size'), value: formatBytes(newest.size) },
                  { label: t('buckets:keys.changed'), value: formatExact(newest.at) },
                  ...(newest.ttl
                    ? [{ label: t('buckets:keys.ttl'), value: t('buckets:keys.expires', { ttl: newest.ttl }) }]
                    : []),
                ]}
              />
              <div data-testid="key-body">
                <Value stream={stream} name={name} entry={newest} />
              </div>
            </>
          )}
          <div className="flex flex-wrap gap-2">
            {mayWrite && (
              <Button refused={asMirror ?? refused} onClick={() => setWriting(true)}>
                {t('buckets:keys.edit')}
              </Button>
            )}
            {keyExists && (
              <Button onClick={() => saveFile(new Blob([new Uint8Array(newest.value)]), name)}>
                {t('client:body.save')}
              </Button>
            )}
            {newest !== undefined && isConnected && mayWrite && (
              <>
                {keyExists && (
                  <Button
                    refused={asMirror}
                    onClick={() => setRemoval({ kind: 'delete', revision: newest.revision, seenAt: newest.at })}
                  >
                    {t('buckets:keys.delete')}
                  </Button>
                )}
                {mayPurge && (
                  <Button
                    refused={asMirror}
                    onClick={() => setRemoval({ kind: 'purge', revision: newest.revision, seenAt: newest.at })}
                  >
                    {t('buckets:keys.purge')}
                  </Button>
                )}
              </>
            )}
          </div>
        </div>
      </Panel>
      <Panel title={t('buckets:keys.history')} meta={formatCount(entries?.length ?? null)} padding="none">
        {entries === null ? (
          <EmptyState title={t('buckets:keys.historyUnknown')} />
        ) : (
          <History stream={stream} name={name} entries={entries} />
        )}
      </Panel>
      {isWriting && mayWrite && (
        <KeyWriteDialog
          stream={stream}
          name={name}
          current={keyExists ? newest.value : null}
          revision={newest?.revision ?? 0}
          at={newest?.at}
          onClose={close}
        />
      )}
      {removal !== null && <KeyRemoveDialog stream={stream} name={name} {...removal} onClose={close} />}
    </div>
  );
}

/** Shows a skeleton only while a request is in flight. */
function ValuePlaceholder({ isConnected }: { readonly isConnected: boolean }) {
  const { t } = useTranslation();
  return isConnected ? (
    <Skeleton label={t('model:loading')} lines={3} />
  ) : (
    <p className="text-text-2">{t('buckets:keys.valueUnknown')}</p>
  );
}

type KeyPlace = Pick<KeyPanelProps, 'stream' | 'name'>;

const noHeaders: HeaderFields = [];

function Value({ stream, name, entry: { value } }: KeyPlace & { readonly entry: KeyEntry }) {
  if (value.byteLength === 0) return <PreviewText preview={previewOf(value)} />;
  const place = streamPlace(stream);
  return (
    <MessageBody account={place.account} subject={subjectOfKey(place.name, name)} headers={noHeaders} body={value} />
  );
}

function History({ entries, ...place }: KeyPlace & { readonly entries: readonly KeyEntry[] }) {
  const { t } = useTranslation();
  if (entries.length === 0) return <EmptyState title={t('buckets:keys.historyNone')} />;
  return (
    <ul>
      {entries.map((entry) => (
        <li key={String(entry.revision)} data-testid="key-revision" className="border-b border-line last:border-b-0">
          <details className="px-3 py-1.5">
            <summary>
              <span className="inline-flex flex-wrap gap-x-3">
                <span className="type-strong">{formatCount(entry.revision)}</span>
                <span className={entry.operation === 'put' ? 'text-text-2' : 'text-warn-ink'}>
                  {t(`buckets:keys.operation.${entry.operation}`)}
                </span>
                <span className="text-text-3" title={formatExact(entry.at)}>
                  {formatMoment(entry.at)}
                </span>
                <span className="text-text-3">{formatBytes(entry.size)}</span>
              </span>
            </summary>
            <div className="pt-1.5">
              {entry.isOmitted ? (
                <p className="text-text-2">{t('buckets:keys.valueOmitted', { sequence: String(entry.revision) })}</p>
              ) : (
                <Value {...place} entry={entry} />
              )}
            </div>
          </details>
        </li>
      ))}
    </ul>
  );
}
