import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { streamUpdateOf } from '#domain/actions/commands/stream-update-of.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { withRealSettings } from '#domain/config/stream/temporary.ts';
import { useAccountQueryWithLast } from '#state/account/use-account-query.ts';
import { Dialog } from '#ui/dialog.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { CommandDialog } from '#flows/command-dialog.tsx';
import { AccountQueryErrorNotice } from './account-query-error.tsx';

interface StreamDialogProps {
  readonly stream: StreamKey;
  readonly onClose: () => void;
}

interface ConfigChangeDialogProps extends StreamDialogProps {
  /** Shown until the configuration has been read. */
  readonly title: string;
  readonly change: (config: StreamConfig) => StreamConfig;
}

/** In ms. Matches how often the plan is refreshed. */
const refreshIntervalMs = 2_000;

export function SealDialog(props: StreamDialogProps) {
  const { t } = useTranslation();
  return (
    <ConfigChangeDialog {...props} title={t('messages:sealTitle')} change={(config) => ({ ...config, sealed: true })} />
  );
}

/** Ends the temporary settings that an interrupted move has left. */
export function SetBackDialog(props: StreamDialogProps) {
  const { t } = useTranslation();
  return <ConfigChangeDialog {...props} title={t('moves:detour.setBack')} change={withRealSettings} />;
}

/** An update sends the whole configuration, so the leader's current one is refetched until the command is sent. */
function ConfigChangeDialog({ stream, title, change, onClose }: ConfigChangeDialogProps) {
  const { t } = useTranslation();
  const { answer, told: lastResult } = useAccountQueryWithLast(
    'streamConfig',
    { stream },
    { every: refreshIntervalMs },
  );
  const { name, account } = streamPlace(stream);
  if (lastResult !== null) {
    const initial = streamUpdateOf(stream, lastResult.value, change);
    return <CommandDialog initial={initial} name={name} targets={[]} onClose={onClose} />;
  }
  return (
    <Dialog place="drawer" title={title} closeLabel={t('ui:close')} onClose={onClose}>
      {answer === null || answer.ok ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : (
        <AccountQueryErrorNotice problem={answer.error} account={account} />
      )}
    </Dialog>
  );
}
