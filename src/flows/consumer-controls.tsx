import type { Command } from '#domain/actions/commands/command.ts';
import type { Count } from '#domain/base/count.ts';
import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import { serverMs } from '#domain/base/time.ts';
import { allHave } from '#domain/base/version.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { consumerActionHref, consumerActions, type ConsumerActionId } from '#state/actions/asset-actions.ts';
import { useServers } from '#state/cluster/use-rows.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { useTranslation } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { ActionMenu, type ActionHandler } from './action-menu.tsx';
import { CommandButton } from './command-button.tsx';
import { useOpenCommand } from './open-command.ts';

const hour = 3_600_000;

interface PauseProps {
  readonly consumer: ConsumerModel;
  readonly isPaused: boolean;
}

/**
 * All actions for a consumer. Those that the servers do not support are hidden; those that are unavailable now show the
 * reason.
 */
export function ConsumerControls({ consumer, isPaused }: PauseProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const openCommand = useOpenCommand();
  const servers = useServers().rows;
  const until = serverMs(useNow() + hour);
  const { key, name, group } = consumer;
  const link = (id: ConsumerActionId) => ({
    href: consumerActionHref(cluster, streamPlace(consumer.stream), name, id),
  });
  const plan = (command: Command, isOffered = true): ActionHandler => ({
    isHidden: !isOffered,
    open: (onClose) => openCommand({ command, name, targets: [], onClose }),
  });
  return (
    <ActionMenu
      actions={consumerActions.map((action) => ({ ...action, label: t(action.label) }))}
      handlers={{
        fetch: consumer.config?.deliverSubject == null ? link('fetch') : null,
        edit: link('edit'),
        'step-down': plan({ kind: 'consumerStepDown', consumer: key, preferred: null }, group.quorum.of > 1),
        pause: plan({ kind: 'consumerPause', consumer: key, until }, allHave(servers, 'consumerPause') && !isPaused),
        resume: plan(
          { kind: 'consumerPause', consumer: key, until: null },
          allHave(servers, 'consumerPause') && isPaused,
        ),
        reset: plan(
          { kind: 'consumerReset', consumer: key, sequence: firstResetChoice(consumer) },
          allHave(servers, 'consumerReset'),
        ),
        delete: plan({ kind: 'consumerDelete', consumer: key }),
      }}
    />
  );
}

/** A reset to the ack floor repeats only outstanding messages. Without any, the least that it can do is repeat the last. */
function firstResetChoice({ ackPending, delivered }: ConsumerModel): Count | null {
  if (ackPending !== 0) return null;
  // 0 leaves the field empty.
  return delivered.consumerSeq === 0 ? 0 : delivered.streamSeq;
}

/** Pauses a consumer (default: one hour) or resumes it. Hidden unless the servers support pausing (2.11+). */
export function PauseButton({ consumer: { key, name }, isPaused }: PauseProps) {
  const until = serverMs(useNow() + hour);
  const isSupported = allHave(useServers().rows, 'consumerPause');
  return (
    <CommandButton
      command={isSupported ? { kind: 'consumerPause', consumer: key, until: isPaused ? null : until } : null}
      name={name}
      size="small"
    />
  );
}

/** Unpins the client of a priority group. */
export function UnpinAction({ consumer, group }: { readonly consumer: ConsumerKey; readonly group: string }) {
  return (
    <CommandButton
      command={{ kind: 'consumerUnpin', consumer, group }}
      name={consumerPlace(consumer).name}
      size="small"
    />
  );
}
