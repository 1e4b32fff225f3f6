import { useState } from 'react';
import { backupCommands } from '#domain/backups/commands.ts';
import { checksWhileSending, isBackupUnsupported } from '#domain/backups/restore-draft.ts';
import { approximate } from '#domain/base/count.ts';
import { maxBackupBytes } from '#domain/base/files.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useInContext } from '#state/cluster/use-in-context.ts';
import { useLowestVersion } from '#state/cluster/use-lowest-version.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { CheckField } from '#ui/choice-field.tsx';
import { CodeBlock } from '#ui/code-block.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { BackupState } from './backup-state.tsx';
import { useBackup } from './use-backup.ts';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';

export interface BackupDialogProps {
  readonly stream: StreamKey;
  readonly onClose: () => void;
}

/** Backs up a stream to a file over the account's own connection. Without one, shows the `nats` CLI commands. */
export function BackupDialog({ stream, onClose }: BackupDialogProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { account, domain, name } = streamPlace(stream);
  const { own, name: accountName } = useOwnConnection(account);
  const model = useStream(stream) ?? null;
  const lowest = useLowestVersion();
  const refusal = isBackupUnsupported(model?.config?.storage ?? null, lowest) ? t('backup:memory') : null;
  const canCheck = !checksWhileSending(lowest);
  const job = useBackup(stream);
  const mayRestore = useMayRun('streamRestore');
  const [consumers, setConsumers] = useState(true);
  const [check, setCheck] = useState(true);
  const isIdle = job.view.state === 'idle';
  const isOver = job.view.state === 'ended' || job.view.state === 'lost';
  const canStart = own === 'live' && (isIdle || isOver);
  const start = () => job.start({ kind: 'backup', args: { stream, consumers, check: check && canCheck } });
  return (
    <Dialog
      place="drawer"
      title={t('backup:title', { stream: fullName(name) })}
      closeLabel={t('backup:close')}
      onClose={onClose}
      actions={
        <>
          {own === 'live' && mayRestore && (
            <ButtonLink className="mr-auto" href={paths.restore(cluster, { account, domain })}>
              {t('backup:restoreHere')}
            </ButtonLink>
          )}
          <Button onClick={onClose}>{t('backup:close')}</Button>
          {canStart && (
            <Button look="primary" onClick={start} {...(refusal === null ? {} : { refused: refusal })}>
              {t(isIdle ? 'backup:start' : 'backup:again')}
            </Button>
          )}
        </>
      }
    >
      <div className="flex flex-col gap-4" data-testid="backup">
        <ConnectionNotice account={account} name={accountName} own={own} />
        {own === 'live' && (
          <>
            <p className="text-text-2">
              {t('backup:lead', { account: literal(accountName), limit: formatBytes(maxBackupBytes) })}
            </p>
            {refusal !== null && <Notice tone="warn" title={refusal} />}
            {(isIdle || isOver) && (
              <>
                <Amount model={model} />
                <CheckField
                  label={t('backup:consumers')}
                  hint={t('backup:consumersHint')}
                  checked={consumers}
                  onChecked={setConsumers}
                />
                {canCheck && (
                  <CheckField
                    label={t('backup:check')}
                    hint={t('backup:checkHint')}
                    checked={check}
                    onChecked={setCheck}
                  />
                )}
              </>
            )}
            {job.isOfEarlier && <Notice tone="warn" title={t('backup:ofEarlier')} />}
            <BackupState stream={stream} job={job} isChecked={check && canCheck} />
          </>
        )}
        <CliCommands stream={stream} account={accountName} isFirst={own !== 'live'} />
      </div>
    </Dialog>
  );
}

function Amount({ model }: { readonly model: StreamModel | null }) {
  const { t } = useTranslation();
  const state = model?.state ?? null;
  if (state === null) return null;
  const amount = joinFacts([
    t('messages:count', { count: state.messages }),
    formatBytes(state.bytes),
    t('backup:consumerCount', { count: model?.consumers?.count ?? state.consumers }),
  ]);
  return (
    <div className="flex flex-col gap-1">
      <h3 className="type-label text-text-3">{t('backup:contents')}</h3>
      <p>{amount}</p>
      {approximate(state.bytes) > maxBackupBytes && (
        <Notice tone="warn" title={t('backup:large', { limit: formatBytes(maxBackupBytes) })} />
      )}
    </div>
  );
}

interface CliCommandsProps {
  readonly stream: StreamKey;
  readonly account: string;
  readonly isFirst: boolean;
}

/** The equivalent `nats` CLI commands. */
function CliCommands({ stream, account, isFirst }: CliCommandsProps) {
  const { t } = useTranslation();
  const inContext = useInContext();
  const place = streamPlace(stream);
  const commands = backupCommands(place);
  const copy = { copy: t('ui:copy'), copied: t('ui:copied') };
  return (
    <details open={isFirst} className="border-t border-line pt-3">
      <summary className="cursor-pointer text-text-2">{t('backup:toolTitle')}</summary>
      <div className="flex flex-col gap-3 pt-3">
        <p className="text-text-2">{t('backup:tool', { account: literal(account) })}</p>
        <div className="flex flex-col gap-1.5">
          <h3 className="type-label text-text-3">{t('backup:toolBackup')}</h3>
          <CodeBlock text={inContext(commands.backup, place.account)} label={t('backup:toolBackup')} {...copy} />
        </div>
        <div className="flex flex-col gap-1.5">
          <h3 className="type-label text-text-3">{t('backup:toolRestore')}</h3>
          <CodeBlock text={inContext(commands.restore, place.account)} label={t('backup:toolRestore')} {...copy} />
          <p className="type-small text-text-3">{t('backup:toolHint')}</p>
          <p className="type-small text-text-3">{t('backup:toolOlder')}</p>
        </div>
      </div>
    </details>
  );
}
