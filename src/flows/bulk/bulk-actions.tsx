import { lazy, Suspense, useMemo, useState } from 'react';
import { mayRun } from '#contract/command-rights.ts';
import { maxBulkStreams, type BulkAction } from '#domain/actions/bulk/bulk.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { isNotResponding, isResponding } from '#domain/cluster/model/presence.ts';
import { compareStreams } from '#domain/cluster/model/stream-order.ts';
import { useMay, useRights } from '#state/sign-in/use-person.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { Menu } from '#ui/menu.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';
import type { BulkDialogProps } from './bulk-dialog.tsx';
import { holdersOf } from './holders.ts';

const BulkDialog = lazy(async () => ({ default: (await import('./bulk-dialog.tsx')).BulkDialog }));

interface BulkActionsProps {
  readonly streams: readonly StreamModel[];
  readonly onClear: () => void;
}

/** The bar below the list while streams are selected. Its dialog outlives the selection, which it may delete. */
export function BulkActions({ streams, onClear }: BulkActionsProps) {
  const { t } = useTranslation();
  const rights = useRights();
  const open = useOpenCommand();
  const mayVerify = useMay('verifyReplicas');
  const [opened, setOpened] = useState<Omit<BulkDialogProps, 'onClose'> | null>(null);
  const isTooMany = streams.length > maxBulkStreams;
  const down = useMemo(() => (isTooMany ? [] : holdersOf(streams, isNotResponding)), [streams, isTooMany]);
  const [firstUp] = isTooMany ? [] : holdersOf(streams, isResponding);
  const item = (action: BulkAction, label: string) =>
    rights !== null && mayRun(rights, action.kind)
      ? [{ label, onChoose: () => setOpened({ initial: action, streams: streams.toSorted(compareStreams) }) }]
      : [];
  const verify = () => open({ verify: streams.toSorted(compareStreams).map(({ key }) => key) });
  const groups = [
    {
      id: 'replicas',
      label: t('streams:menu.groups.replicas'),
      items: [
        ...item({ kind: 'streamStepDown' }, t('bulk:stepDown')),
        ...item({ kind: 'streamScale', replicas: 3 }, t('actions:button.streamScale')),
        ...(firstUp ? item({ kind: 'streamMove', server: firstUp }, t('bulk:move')) : []),
        ...down.flatMap((server) =>
          item({ kind: 'streamPeerRemove', server }, t('bulk:removePeer', { server: literal(server) })),
        ),
        ...(mayVerify ? [{ label: t('verify:open'), onChoose: verify }] : []),
      ],
    },
    {
      id: 'final',
      isDanger: true,
      items: [
        ...item({ kind: 'streamPurge' }, t('actions:button.streamPurge')),
        ...item({ kind: 'streamDelete' }, t('actions:button.streamDelete')),
      ],
    },
  ];
  return (
    <>
      {streams.length > 0 && (
        <div
          data-testid="selection"
          className="flex min-h-11 shrink-0 flex-wrap items-center gap-x-3 gap-y-1 border-t border-line px-3 py-1"
        >
          <p role="status" className="type-strong">
            {t('bulk:selected', { count: streams.length })}
          </p>
          {isTooMany ? (
            <p className="text-warn-ink">{t('bulk:tooMany', { max: maxBulkStreams })}</p>
          ) : groups.every(({ items }) => items.length === 0) ? (
            <p className="text-text-2">{t('bulk:noAction')}</p>
          ) : (
            <Menu label={t('streams:actions')} align="left" groups={groups} />
          )}
          <Button look="quiet" onClick={onClear}>
            {t('bulk:clear')}
          </Button>
        </div>
      )}
      <Suspense>{opened !== null && <BulkDialog {...opened} onClose={() => setOpened(null)} />}</Suspense>
    </>
  );
}
