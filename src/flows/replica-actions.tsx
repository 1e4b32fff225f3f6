import { isChanging } from '#domain/actions/preconditions/group.ts';
import type { ServerName } from '#domain/base/ids.ts';
import type { ConsumerModel, StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { CommandButton } from './command-button.tsx';
import { useReplicaTargets } from './replica-targets.ts';

export interface ReplicaActionsProps {
  readonly stream: StreamModel;
  readonly server: ServerName;
  /** The consumer that the replica belongs to; `null` for the stream's own replica. */
  readonly consumer: ConsumerModel | null;
}

/** Actions for a single selected replica: change its group's leader or move it to another server. */
export function ReplicaActions({ stream, server, consumer }: ReplicaActionsProps) {
  const targets = useReplicaTargets(stream);
  if (consumer !== null)
    return (
      <CommandButton
        size="small"
        command={
          consumer.group.quorum.of > 1 ? { kind: 'consumerStepDown', consumer: consumer.key, preferred: null } : null
        }
        name={consumer.name}
      />
    );
  const { key, name, replicas, group } = stream;
  const replica = replicas.find((one) => one.server === server);
  if (replica === undefined) return null;
  const isDead = replica.presence.kind === 'silent' || replica.presence.kind === 'neverHeard';
  return (
    <>
      <CommandButton
        size="small"
        command={group.quorum.of > 1 ? { kind: 'streamStepDown', stream: key, preferred: null } : null}
        name={name}
      />
      <CommandButton
        size="small"
        command={isDead || isChanging(stream) ? null : { kind: 'streamMove', stream: key, from: server }}
        name={name}
        targets={targets}
      />
      <CommandButton
        size="small"
        command={isDead && replicas.length > 1 ? { kind: 'streamPeerRemove', stream: key, server } : null}
        name={name}
        targets={targets}
      />
    </>
  );
}
