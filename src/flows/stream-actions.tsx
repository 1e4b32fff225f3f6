import { lazy, Suspense, useState, type ReactNode } from 'react';
import type { Command } from '#domain/actions/commands/command.ts';
import { rebuildOf } from '#domain/actions/commands/rebuild.ts';
import { damagedOn, isChanging, isUnderReplicated } from '#domain/actions/preconditions/group.ts';
import { bucketOf } from '#domain/base/bucket-names.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { realSettingsOf } from '#domain/cluster/model/real-settings.ts';
import { streamActionHref, streamActions, type StreamActionId } from '#state/actions/asset-actions.ts';
import { useFlows } from '#state/flows.tsx';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ActionMenu, type ActionHandler } from './action-menu.tsx';
import { useBackup } from './backups/use-backup.ts';
import { useOpenCommand } from './open-command.ts';
import { useReplicaTargets } from './replica-targets.ts';

const BackupDialog = lazy(async () => ({ default: (await import('./backups/backup-dialog.tsx')).BackupDialog }));
const configDialogs = () => import('./account/config-change-dialog.tsx');
const SealDialog = lazy(async () => ({ default: (await configDialogs()).SealDialog }));
const SetBackDialog = lazy(async () => ({ default: (await configDialogs()).SetBackDialog }));

/** Actions for a stream. Those that do not apply to it are hidden; those that are unavailable now show the reason. */
export function StreamActions({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const openCommand = useOpenCommand();
  const targets = useReplicaTargets(stream);
  const { key, name, replicas, configuredReplicas: size } = stream;
  const mayEdit = useMayRun('streamUpdate');
  const backupLabel = useBackupLabel(stream);
  // It stays open when its action no longer applies, so that the outcome can be read.
  const [dialog, setDialog] = useState<ReactNode>(null);

  const link = (id: StreamActionId): ActionHandler => ({ href: streamActionHref(cluster, stream, id) });
  const plan = (command: Command, isHidden = false): ActionHandler => ({
    isHidden,
    open: (onClose) => openCommand({ command, name, targets, onClose }),
  });
  const own = (render: (close: () => void) => ReactNode): ActionHandler => ({
    open: (onClose) =>
      setDialog(
        render(() => {
          setDialog(null);
          onClose();
        }),
      ),
  });
  const changing = isChanging(stream);
  const isSingle = stream.group.quorum.of <= 1;
  const first = replicas.find(({ server }) => server !== null)?.server;
  const down = replicas.find(({ presence }) => presence.kind === 'silent' || presence.kind === 'neverHeard')?.server;
  const peer = down ?? first;
  const needsRepair = isUnderReplicated(stream) || damagedOn(stream).length > 0;
  const handlers = {
    publish: link('publish'),
    edit: link('edit'),
    'step-down': plan({ kind: 'streamStepDown', stream: key, preferred: null }, isSingle),
    move: first == null ? null : plan({ kind: 'streamMove', stream: key, from: first }, changing),
    'cancel-change': plan({ kind: 'streamCancelMove', stream: key }, !changing),
    scale: plan({ kind: 'streamScale', stream: key, replicas: size === 3 ? 5 : 3 }, size === null || changing),
    'remove-peer': peer == null ? null : plan({ kind: 'streamPeerRemove', stream: key, server: peer }, isSingle),
    verify: { isHidden: isSingle, open: (onClose: () => void) => openCommand({ verify: [key], onClose }) },
    repair: needsRepair && size !== null ? plan(rebuildOf(key, size)) : null,
    backup: { ...own((close) => <BackupDialog stream={key} onClose={close} />), label: backupLabel },
    'keep-failed': {
      isHidden: bucketOf(name) !== null,
      open: (onClose: () => void) => openCommand({ keep: key, onClose }),
    },
    duplicate: link('duplicate'),
    convert: { open: (onClose: () => void) => openCommand({ handover: { kind: 'convert', stream: key }, onClose }) },
    purge: plan({ kind: 'streamPurge', stream: key, filter: null, upToSequence: null, keep: null }),
    seal: { ...own((close) => <SealDialog stream={key} onClose={close} />), isHidden: stream.config?.sealed !== false },
    delete: plan({ kind: 'streamDelete', stream: key }),
  };
  return (
    <>
      {mayEdit && realSettingsOf(stream) !== null && (
        <Button onClick={() => setDialog(<SetBackDialog stream={key} onClose={() => setDialog(null)} />)}>
          {t('moves:detour.setBack')}
        </Button>
      )}
      <BucketLink stream={stream} />
      <ActionMenu
        actions={streamActions.map((action) => ({ ...action, label: t(action.label) }))}
        handlers={handlers}
      />
      <Suspense>{dialog}</Suspense>
    </>
  );
}

/** A backup continues while its dialog is closed. */
function useBackupLabel({ key }: StreamModel): string {
  const { t } = useTranslation();
  const { view, isOfEarlier } = useBackup(key);
  if (view.state === 'starting' || view.state === 'running') return t('backup:running');
  return t(view.state === 'ended' && view.end.kind === 'done' && !isOfEarlier ? 'backup:ready' : 'backup:open');
}

function BucketLink({ stream }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { KeyValueBucket, ObjectStore } = useFlows();
  const kind = bucketOf(stream.name)?.kind;
  if (kind === undefined || (kind === 'keyValue' ? KeyValueBucket : ObjectStore) === undefined) return null;
  return <ButtonLink href={paths.bucket(cluster, kind, stream)}>{t(`buckets:open.${kind}`)}</ButtonLink>;
}
