import { streamPlace, type StreamKey } from '../../domain/base/ids';
import { jsonText } from '../../domain/config/schema/json-text';
import type { StreamConfig } from '../../domain/config/stream/fields';
import { streamRequest } from '../../domain/config/stream/wire';
import { useAccountQueryWithLast } from '../../state/account/use-account-query';
import { Dialog } from '../../ui/dialog';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation } from '../../ui/translate';
import { CommandDialog } from '../command-dialog';
import { AccountQueryErrorNotice } from './account-query-error';

interface SealDialogProps {
  readonly stream: StreamKey;
  readonly onClose: () => void;
}

/** In ms. Matches how often the plan is refreshed. */
const refreshIntervalMs = 2_000;

/** Sealing updates the whole configuration, so the leader's current one is refetched until the command is sent. */
export function SealDialog({ stream, onClose }: SealDialogProps) {
  const { t } = useTranslation();
  const { answer, told: lastResult } = useAccountQueryWithLast(
    'streamConfig',
    { stream },
    { every: refreshIntervalMs },
  );
  const { name, account } = streamPlace(stream);
  if (lastResult !== null) {
    const { config, unknown } = lastResult.value;
    const textOf = (one: StreamConfig) => jsonText(streamRequest(one, unknown));
    const sealed = textOf({ ...config, sealed: true });
    const initial = { kind: 'streamUpdate', stream, config: sealed, present: textOf(config) } as const;
    return <CommandDialog initial={initial} name={name} targets={[]} onClose={onClose} />;
  }
  return (
    <Dialog place="drawer" title={t('messages:sealTitle')} closeLabel={t('ui:close')} onClose={onClose}>
      {answer === null || answer.ok ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : (
        <AccountQueryErrorNotice problem={answer.error} account={account} />
      )}
    </Dialog>
  );
}
