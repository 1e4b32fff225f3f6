import { useRef, useState } from 'react';
import type { BackupFacts, BackupFault, BackupFolder, ChosenFile, RestoreArgs } from '#domain/backups/backup.ts';
import { isBackupOf, type RestoreCommand } from '#domain/backups/restore-draft.ts';
import type { AccountId, DomainName } from '#domain/base/ids.ts';
import { useRunAccountQuery } from '#state/account/use-account-query.ts';
import { literal } from '#text/literal.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Select } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeBackupFault } from '#flows/account/failure-text.ts';
import { BackupFiles } from './backup-files.tsx';
import { RestoreForm } from './restore-form.tsx';

export interface RestoreDestination {
  readonly account: AccountId;
  readonly domain: DomainName;
}

interface ChosenBackupProps {
  readonly place: RestoreDestination;
  /** `false` while the backup is being sent. */
  readonly isShown: boolean;
  /** Whether the account has its own connection. */
  readonly canSend: boolean;
  /** The interrupted restore being retried. Only its own backup is accepted. */
  readonly before: RestoreCommand | null;
  /** Called when the user decides to restore a different backup. */
  readonly onOther: () => void;
  readonly onStart: (args: RestoreArgs) => void;
}

type BackupReadState =
  | { readonly kind: 'reading' }
  | { readonly kind: 'several' }
  | { readonly kind: 'fault'; readonly fault: BackupFault }
  | { readonly kind: 'facts'; readonly facts: BackupFacts };

interface BackupSelection {
  readonly files: readonly ChosenFile[];
  /** The backups to choose from, and the chosen one. Empty if there is only one. */
  readonly several: readonly BackupFolder[];
  readonly folder: string;
  readonly read: BackupReadState;
  /** Identifies the selection; a new one resets the form. */
  readonly number: number;
}

/** Reads and shows a chosen or dropped backup. Nothing is sent to the servers. */
export function ChosenBackup({ place, isShown, canSend, before, onOther, onStart }: ChosenBackupProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const [choice, setChoice] = useState<BackupSelection | null>(null);
  const count = useRef(0);
  const take = async (files: readonly ChosenFile[], several: readonly BackupFolder[] = [], folder = '') => {
    count.current += 1;
    const number = count.current;
    const setReadState = (read: BackupReadState, among = { several, folder }) => {
      if (count.current === number) setChoice({ files, ...among, read, number });
    };
    setReadState({ kind: 'reading' });
    const answer = await ask('readBackup', { files });
    if (!answer.ok) setReadState({ kind: 'fault', fault: 'unreadable' });
    else if ('several' in answer.value)
      setReadState({ kind: 'several' }, { several: answer.value.several, folder: '' });
    else if ('fault' in answer.value) setReadState({ kind: 'fault', fault: answer.value.fault });
    else setReadState({ kind: 'facts', facts: answer.value.facts });
  };
  const refuse = (fault: BackupFault) => {
    count.current += 1;
    setChoice({ files: [], several: [], folder: '', read: { kind: 'fault', fault }, number: count.current });
  };
  const facts = choice?.read.kind === 'facts' ? choice.read.facts : null;
  const isSame = before === null || (facts !== null && isBackupOf(facts, before));
  return (
    <>
      <Panel title={t('restore:file')}>
        {before !== null && (
          <p className="pb-3 text-text-2" data-testid="restore-again">
            {t('restore:again', { stream: literal(before.original), count: before.holding.messages })}
          </p>
        )}
        <BackupFiles files={choice?.files ?? []} onFiles={(files) => void take(files)} onFault={refuse} />
        {choice !== null && choice.several.length > 0 && (
          <div className="pt-3">
            <Select
              label={t('restore:several', { count: choice.several.length })}
              value={choice.folder}
              options={[
                { value: '', label: t('restore:chooseOne') },
                ...choice.several.map(({ name }) => ({ value: name, label: fullName(name) })),
              ]}
              onValue={(folder) => {
                const chosen = choice.several.find(({ name }) => name === folder);
                if (chosen !== undefined) void take(chosen.files, choice.several, folder);
              }}
            />
          </div>
        )}
        {choice?.read.kind === 'reading' && <Skeleton label={t('restore:reading')} />}
        {choice?.read.kind === 'fault' && (
          <div className="pt-3">
            <Notice tone="crit" title={t('restore:unusable')} announce>
              {describeBackupFault(t, choice.read.fault)}
            </Notice>
          </div>
        )}
      </Panel>
      {facts !== null && !isSame && (
        <Notice
          tone="crit"
          announce
          title={t('restore:otherBackup')}
          actions={<Button onClick={onOther}>{t('restore:otherBackupDo')}</Button>}
        >
          {t('restore:otherBackupBody', {
            stream: literal(facts.config.name),
            count: facts.holding.messages,
          })}
        </Notice>
      )}
      {facts !== null && isSame && (
        <RestoreForm
          key={choice?.number}
          place={place}
          isShown={isShown}
          canSend={canSend}
          facts={facts}
          before={before}
          onStart={(plan) => onStart({ plan, files: choice?.files ?? [] })}
        />
      )}
    </>
  );
}
