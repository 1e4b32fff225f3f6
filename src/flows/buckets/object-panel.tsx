import { useState } from 'react';
import type { ListedObject } from '#domain/buckets/buckets.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useJob } from '#state/actions/use-job.ts';
import { useMay } from '#state/sign-in/use-person.ts';
import { formatBytes, formatBytesParts, formatCount } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { fullName } from '#text/name-label.ts';
import { formatMoment } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { named, useQuestion } from '#flows/guard/questions.ts';
import { ConfirmDialog } from '#flows/account/confirm-dialog.tsx';
import { useWriteRefusal } from './use-write-refusal.ts';

export interface ObjectPanelProps {
  readonly stream: StreamKey;
  readonly object: ListedObject;
  readonly canChange: boolean;
}

/** Shows an object's details and actions. */
export function ObjectPanel({ stream, object, canChange }: ObjectPanelProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const download = useJob('download', stream);
  const mayDelete = useMay('query:objectDelete');
  const question = useQuestion({ bucket: stream });
  const noWrites = useWriteRefusal(stream);
  const [toDelete, setToDelete] = useState<Pick<ListedObject, 'revision' | 'modified'> | null>(null);
  const { entry, name, misnamed, more, description, size, chunks, digest, at, metadata, headers, link } = object;
  const isBusy = download.view.state === 'running' || download.view.state === 'starting';
  const pairs = [...Object.entries(metadata), ...headers];
  return (
    <Panel title={<Name text={name} />}>
      <div className="flex flex-col gap-3" data-testid="object-panel">
        <KeyValues
          items={[
            ...(description === ''
              ? []
              : [{ label: t('buckets:objects.description'), value: <Name text={description} /> }]),
            { label: t('buckets:objects.size'), value: formatBytes(size), title: formatBytesParts(size).exact },
            { label: t('buckets:objects.chunks'), value: formatCount(chunks) },
            {
              label: t('buckets:objects.digest'),
              value: <span className="type-mono wrap-anywhere">{literal(digest)}</span>,
            },
            { label: t('buckets:objects.modified'), value: formatMoment(at) },
            ...(misnamed
              ? [{ label: t('buckets:objects.misnamedLabel'), value: t('buckets:objects.misnamedBody') }]
              : []),
            ...pairs.map(([label, value]) => ({
              label: shorten(literal(label), 40),
              isName: true,
              value: <Name text={value} />,
            })),
          ]}
        />
        {more > 0 && <p className="text-text-2">{t('buckets:objects.more', { count: more })}</p>}
        <div className="flex flex-wrap gap-2">
          {link === null && (
            <Button
              refused={canChange ? undefined : t('client:connection.refused')}
              disabled={isBusy}
              onClick={() => download.start({ kind: 'download', args: { stream, entry, name } })}
            >
              {t('buckets:objects.download')}
            </Button>
          )}
          {mayDelete && (
            <Button
              refused={canChange ? noWrites : t('client:connection.refused')}
              onClick={() => setToDelete({ revision: object.revision, modified: object.modified })}
            >
              {t('buckets:objects.delete')}
            </Button>
          )}
        </div>
      </div>
      {toDelete !== null && (
        <ConfirmDialog
          title={t('buckets:objects.deleteTitle', { name: fullName(name) })}
          body={t('buckets:objects.deleteBody')}
          confirm={t('buckets:objects.deleteDo')}
          toType={name}
          question={() => question('objectDelete', 'guard:objectDelete', { name: named(name) })}
          onConfirm={() => ask('objectDelete', { stream, entry, ...toDelete })}
          onClose={() => setToDelete(null)}
        />
      )}
    </Panel>
  );
}
