import { pauseSince, resetSince } from '../domain/actions/preconditions/min-versions';
import { consumerPlace, streamPlace, type ConsumerKey } from '../domain/base/ids';
import { serverMs } from '../domain/base/time';
import { compareVersions, lowestVersion, type Version } from '../domain/base/version';
import type { ConsumerModel } from '../domain/cluster/model/cluster-model';
import { useFlows } from '../state/flows';
import { paths } from '../state/paths';
import { useClusterKey } from '../state/use-page-search';
import { useServers } from '../state/use-rows';
import { ButtonLink } from '../ui/button';
import { useTranslation } from '../ui/translate';
import { useNow } from '../ui/use-now';
import { ConsumerLinks } from './client/links';
import { CommandButton } from './command-button';

const hour = 3_600_000;

interface PauseProps {
  readonly consumer: ConsumerModel;
  readonly isPaused: boolean;
  readonly size?: 'normal' | 'small';
}

/**
 * All actions for a consumer. Those that the servers do not support are hidden; those that are unavailable now show the
 * reason.
 */
export function ConsumerControls({ consumer, isPaused }: Omit<PauseProps, 'size'>) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { key, name, group } = consumer;
  const { EditConsumer } = useFlows();
  const canReset = useSupportsVersion()(resetSince);
  return (
    <div className="flex flex-wrap gap-2">
      <ConsumerLinks consumer={consumer} size="normal" />
      {EditConsumer !== undefined && (
        <ButtonLink href={paths.editConsumer(cluster, streamPlace(consumer.stream), name)}>
          {t('streams:edit')}
        </ButtonLink>
      )}
      <CommandButton
        command={group.quorum.of > 1 ? { kind: 'consumerStepDown', consumer: key, preferred: null } : null}
        name={name}
      />
      <PauseButton consumer={consumer} isPaused={isPaused} />
      <CommandButton command={canReset ? { kind: 'consumerReset', consumer: key, sequence: null } : null} name={name} />
      <CommandButton command={{ kind: 'consumerDelete', consumer: key }} name={name} />
    </div>
  );
}

/** Pauses a consumer (default: one hour) or resumes it. Hidden unless the servers support pausing (2.11+). */
export function PauseButton({ consumer: { key, name }, isPaused, size = 'normal' }: PauseProps) {
  const until = serverMs(useNow() + hour);
  const isSupported = useSupportsVersion()(pauseSince);
  return (
    <CommandButton
      command={isSupported ? { kind: 'consumerPause', consumer: key, until: isPaused ? null : until } : null}
      name={name}
      size={size}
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

/** Returns a check for whether all responding servers run at least a given version. */
function useSupportsVersion(): (since: Version) => boolean {
  const servers = useServers().rows;
  const lowest = lowestVersion(servers);
  return (since) => lowest !== null && compareVersions(lowest, since) >= 0;
}
