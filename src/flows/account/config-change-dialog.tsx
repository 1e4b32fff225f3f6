import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { streamUpdateOf } from '#domain/actions/commands/stream-update-of.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import { withRealSettings } from '#domain/config/stream/temporary.ts';
import { useAccountQueryWithLast } from '#state/account/use-account-query.ts';
import { literal } from '#text/literal.ts';
import type { ManualSection } from '#text/manual.ts';
import { Button } from '#ui/button.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { CommandDialog } from '#flows/command-dialog.tsx';
import { PlanDrawer } from '#flows/plan/plan-drawer.tsx';
import { AccountQueryErrorNotice } from './account-query-error.tsx';

interface StreamDialogProps {
  readonly stream: StreamKey;
  readonly onClose: () => void;
}

interface ConfigChangeDialogProps extends StreamDialogProps {
  readonly title: string;
  readonly label?: string;
  readonly manual: ManualSection;
  readonly change: (config: StreamConfig) => StreamConfig;
}

/** In ms. Matches how often the plan is refreshed. */
const refreshIntervalMs = 2_000;

export function SealDialog(props: StreamDialogProps) {
  const { t } = useTranslation();
  const { name } = streamPlace(props.stream);
  return (
    <ConfigChangeDialog
      {...props}
      title={t('effects:seal.title', { name: literal(name) })}
      label={t('effects:seal.confirm', { name: nameInWidth(name, 24) })}
      manual="removals"
      change={(config) => ({ ...config, sealed: true })}
    />
  );
}

/** Ends the temporary settings that an interrupted move has left. */
export function SetBackDialog(props: StreamDialogProps) {
  const { t } = useTranslation();
  return (
    <ConfigChangeDialog
      {...props}
      title={t('actions:title.streamUpdate', { name: literal(streamPlace(props.stream).name) })}
      manual="temporarySettings"
      change={withRealSettings}
    />
  );
}

/** An update sends the whole configuration, so the leader's current one is refetched until the command is sent. */
function ConfigChangeDialog({ stream, title, label, manual, change, onClose }: ConfigChangeDialogProps) {
  const { t } = useTranslation();
  const { answer, told: lastResult } = useAccountQueryWithLast(
    'streamConfig',
    { stream },
    { every: refreshIntervalMs },
  );
  const { name, account } = streamPlace(stream);
  if (lastResult !== null) {
    const initial = streamUpdateOf(stream, lastResult.value, change);
    return <CommandDialog initial={initial} name={name} {...{ title, label, manual }} targets={[]} onClose={onClose} />;
  }
  return (
    <PlanDrawer
      manual={manual}
      target={{ stream }}
      title={title}
      onClose={onClose}
      actions={<Button onClick={onClose}>{t('actions:close')}</Button>}
    >
      {answer === null || answer.ok ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : (
        <AccountQueryErrorNotice problem={answer.error} account={account} />
      )}
    </PlanDrawer>
  );
}
