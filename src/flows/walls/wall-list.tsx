import { useState } from 'react';
import { provisionedWall, type ChangedWall, type ListedWall } from '#domain/session/access/walls.ts';
import { useWalls, wallChanges } from '#state/service/use-walls.ts';
import { literal } from '#text/literal.ts';
import { formatMoment, joinFacts } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Mark } from '#ui/mark.tsx';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { Name } from '#widgets/name.tsx';
import { useWallChange } from './use-wall-change.tsx';

interface WallListProps {
  readonly onEdit: (wall: ListedWall) => void;
  readonly onAddress: (changed: ChangedWall) => void;
}

/** All walls of the service, whichever cluster they show. */
export function WallList({ onEdit, onAddress }: WallListProps) {
  const { t } = useTranslation();
  const { walls, isStale } = useWalls();
  const { run, busy, failure } = useWallChange();
  const [revoking, setRevoking] = useState<ListedWall | null>(null);
  const newAddress = async ({ id }: ListedWall) => {
    const changed = await run(wallChanges.newAddress(id));
    if (changed !== null) onAddress(changed);
  };
  return (
    <Panel title={t('walls:list.title')} padding="none">
      <div className="flex flex-col gap-2 p-3 empty:hidden">
        {isStale && <Notice tone="unknown" title={t('walls:list.stale')} />}
        {failure}
        {!isStale && !walls?.length && (
          <p className="text-text-2">{t(walls === null ? 'ui:loading' : 'walls:list.empty')}</p>
        )}
      </div>
      <ul className="divide-y divide-line">
        {walls?.map((wall) => (
          <li key={wall.id} data-testid="wall-row" className="flex flex-wrap items-center gap-x-4 gap-y-1 px-3 py-2">
            <Origin wall={wall} />
            <Contact wall={wall} isStale={isStale} />
            <div role="group" aria-label={literal(wall.name)} className="flex gap-2 @3xl:w-72 @3xl:justify-end">
              {wall.id !== provisionedWall && wall.document !== null && (
                <>
                  <Button size="small" refused={busy} onClick={() => void newAddress(wall)}>
                    {t('walls:list.newAddress')}
                  </Button>
                  <Button size="small" onClick={() => onEdit(wall)}>
                    {t('walls:list.edit')}
                  </Button>
                </>
              )}
              <Button size="small" onClick={() => setRevoking(wall)}>
                {t('walls:revoke.open')}
              </Button>
            </div>
          </li>
        ))}
      </ul>
      {revoking !== null && <RevokeDialog wall={revoking} onClose={() => setRevoking(null)} />}
    </Panel>
  );
}

function Origin({ wall }: { readonly wall: ListedWall }) {
  const { t } = useTranslation();
  const { id, name, cluster, document, createdBy, createdAt } = wall;
  return (
    <div className="min-w-0 flex-1 basis-64 wrap-anywhere">
      <p className="type-strong">{id === provisionedWall ? t('walls:list.provisioned') : <Name text={name} />}</p>
      <p className="type-small text-text-3">
        {joinFacts([
          cluster === null
            ? ''
            : t(document === null ? 'walls:list.clusterGone' : 'walls:list.cluster', { cluster: literal(cluster) }),
          createdBy === null
            ? t('walls:list.byOption')
            : t('walls:list.created', { person: literal(createdBy), at: formatMoment(createdAt) }),
        ])}
      </p>
    </div>
  );
}

const tones = {
  connected: 'ok',
  disconnected: 'warn',
  unused: 'unknown',
  unknown: 'unknown',
} as const satisfies Record<string, Tone>;

function Contact({ wall, isStale }: { readonly wall: ListedWall; readonly isStale: boolean }) {
  const { t } = useTranslation();
  const { connections, lastContact } = wall;
  const known = connections > 0 ? 'connected' : lastContact === null ? 'unused' : 'disconnected';
  const state = isStale ? 'unknown' : known;
  return (
    <div className="w-full @xl:w-52" data-testid="wall-contact" data-state={state}>
      <p className="flex items-center gap-2">
        <Mark tone={tones[state]} />
        {t(`walls:contact.${state}`, { count: connections })}
      </p>
      {lastContact !== null && (
        <p className="type-small text-text-3">
          <Message
            id={isStale ? 'walls:contact.lastKnown' : 'walls:contact.last'}
            elements={{ age: <Age at={lastContact} /> }}
          />
        </p>
      )}
    </div>
  );
}

function RevokeDialog({ wall, onClose }: { readonly wall: ListedWall; readonly onClose: () => void }) {
  const { t } = useTranslation();
  const { run, busy, failure } = useWallChange();
  const isProvisioned = wall.id === provisionedWall;
  const revoke = async () => {
    if ((await run(wallChanges.revoke(wall.id))) !== null) onClose();
  };
  return (
    <Dialog
      title={isProvisioned ? t('walls:revoke.provisionedTitle') : t('walls:revoke.title', { name: literal(wall.name) })}
      closeLabel={t('ui:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('walls:cancel')}</Button>
          <Button look="danger" refused={busy} onClick={() => void revoke()}>
            {t('walls:revoke.confirm')}
          </Button>
        </>
      }
    >
      <div className="flex flex-col gap-3">
        {failure}
        <p className="text-text-2">{t(isProvisioned ? 'walls:revoke.provisionedBody' : 'walls:revoke.body')}</p>
      </div>
    </Dialog>
  );
}
