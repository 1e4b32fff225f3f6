import { useState } from 'react';
import { restoredStream, unfinishedRestores, type RestoreEntry } from '#domain/backups/restore-leftovers.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { useAccountQuery, useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useDismissed } from '#state/stored/dismissed.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatCount } from '#text/format.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ConfirmDialog } from '#flows/account/confirm-dialog.tsx';
import { CommandButton } from '#flows/command-button.tsx';
import { useQuestion } from '#flows/guard/questions.ts';

/** Maximum entries shown. Each is polled while it is on screen. */
const maxEntriesShown = 5;
const refreshIntervalMs = 10_000;

interface UnfinishedRestoresProps {
  readonly stream?: StreamKey;
  /** Whether the restore is about to be retried. */
  readonly isAgain?: boolean;
}

/** Lists this browser's interrupted restores, for one stream or all, with what they left on the servers. */
export function UnfinishedRestores({ stream, isAgain = false }: UnfinishedRestoresProps) {
  const { rows } = useRows('audit');
  const [dismissed, dismiss] = useDismissed();
  const open = unfinishedRestores(rows).filter(
    ({ id, command }) => !dismissed.includes(id) && (stream === undefined || restoredStream(command) === stream),
  );
  return open
    .slice(0, maxEntriesShown)
    .map((entry) => (
      <Unfinished key={entry.id} entry={entry} isHere={stream !== undefined} isAgain={isAgain} onDismiss={dismiss} />
    ));
}

interface UnfinishedProps {
  readonly entry: RestoreEntry;
  /** Whether the current page belongs to the entry's stream. */
  readonly isHere: boolean;
  readonly isAgain: boolean;
  readonly onDismiss: (id: string) => void;
}

function Unfinished({ entry, isHere, isAgain, onDismiss }: UnfinishedProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { id, at, command } = entry;
  const answer = useAccountQuery('restoreRemains', { command }, { every: refreshIntervalMs });
  const stream = restoredStream(command);
  const place = streamPlace(stream);
  // Show nothing if the query failed: the user is read-only or the account is unreachable.
  if (answer?.ok !== true) return null;
  const remains = answer.value;
  if (remains.kind === 'running' || remains.kind === 'settled') return null;
  const isPart = remains.kind === 'part';
  // The entry may belong to another cluster. Only a partial stream ties it to this one.
  if (entry.clusterUncertain === true && !isPart) return null;
  const values = {
    stream: fullName(place.name),
    messages: formatCount(isPart ? remains.found.messages : null),
    count: command.holding.messages,
  };
  const bodyKey = isPart && !remains.isSure ? 'unsure' : remains.kind;
  return (
    <div data-testid="unfinished-restore" data-state={remains.kind} data-stream={place.name}>
      <Notice
        tone={remains.kind === 'unknown' ? 'unknown' : 'warn'}
        title={t(`backup:unfinished.${remains.kind}`, values)}
        actions={
          <>
            {isPart && remains.isSure && (
              <CommandButton
                command={{ kind: 'streamDelete', stream }}
                name={place.name}
                label={t('backup:unfinished.remove')}
              />
            )}
            {remains.kind === 'name' && <FreeName entry={entry} title={t('backup:unfinished.name', values)} />}
            {!isHere && isPart && (
              <ButtonLink href={paths.stream(cluster, place)}>{t('backup:unfinished.open')}</ButtonLink>
            )}
            {!isAgain && (
              <ButtonLink href={paths.restore(cluster, { account: place.account, domain: place.domain, again: id })}>
                {t('backup:unfinished.again')}
              </ButtonLink>
            )}
            <Button onClick={() => onDismiss(id)}>{t('backup:unfinished.dismiss')}</Button>
          </>
        }
      >
        {joinSentences([
          t('backup:unfinished.since', { time: formatMoment(at) }),
          t(`backup:unfinished.${bodyKey}Body`),
        ])}
      </Notice>
    </div>
  );
}

/** Frees a name that the servers hold without a stream. No page can show such a name, so no other button removes it. */
function FreeName({ entry: { command }, title }: { readonly entry: RestoreEntry; readonly title: string }) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const question = useQuestion({ stream: restoredStream(command) });
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button onClick={() => setOpen(true)}>{t('backup:unfinished.free')}</Button>
      {isOpen && (
        <ConfirmDialog
          title={title}
          body={t('backup:unfinished.freeBody')}
          confirm={t('backup:unfinished.freeDo')}
          toType={null}
          question={() => question('freeRestoredName', 'guard:freeRestoredName')}
          onConfirm={() => ask('freeRestoredName', { command })}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
