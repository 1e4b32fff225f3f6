import { useState } from 'react';
import type { PublishAck } from '../../domain/account/queries/publish';
import {
  faultsOf,
  isFaultless,
  publicationOf,
  publishManyArgsOf,
  type DraftFaults,
} from '../../domain/account/queries/publish-draft';
import type { AccountQueryFailure } from '../../domain/account/queries/queries';
import { streamPlace, type StreamKey } from '../../domain/base/ids';
import type { StreamModel } from '../../domain/cluster/model/cluster-model';
import type { OpError } from '../../domain/session/access/errors';
import type { Result } from '../../lib/result';
import { paths } from '../../state/paths';
import { useOwnConnection } from '../../state/use-access';
import { useRunAccountQuery } from '../../state/use-account-query';
import { useJob } from '../../state/use-job';
import { useClusterKey } from '../../state/use-page-search';
import { useStoreKey, useStream } from '../../state/use-rows';
import { ButtonLink } from '../../ui/button';
import { EmptyState } from '../../ui/empty-state';
import { Mark } from '../../ui/mark';
import { Page } from '../../ui/page';
import { Panel } from '../../ui/panel';
import { Skeleton } from '../../ui/skeleton';
import { useTranslation, type Translate } from '../../ui/translate';
import { currentTime } from '../../ui/use-now';
import { Age } from '../../widgets/age';
import { formatCount } from '../../widgets/format';
import { literal, shorten } from '../../widgets/literal';
import { GuardedButton } from '../guard/guarded-button';
import { named, useQuestion } from '../guard/questions';
import { StreamGone } from '../stream-gone';
import { ConnectionNotice } from './connection-notice';
import { describeQueryFailure } from './failure-text';
import { PublishForm } from './publish-form';
import { PublishProgress } from './publish-progress';
import { usePublishDraft } from './use-publish-draft';

/** Maximum results kept on screen. */
const maxResultsShown = 50;

/** The result of one publish. */
interface PublishResultEntry {
  readonly number: number;
  readonly at: number;
  readonly result: Result<PublishAck, AccountQueryFailure | OpError>;
}

/** Publishes one or many messages to a stream. */
export function PublishScreen({ stream: key }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const store = useStoreKey();
  const stream = useStream(key);
  const { account, name } = streamPlace(key);
  const { own, name: accountName } = useOwnConnection(account);
  const shown = literal(name);
  return (
    <Page
      title={t('client:publish.title', { stream: shown })}
      lead={t('client:publish.lead', { stream: shown })}
      actions={
        <ButtonLink href={paths.stream(cluster, streamPlace(key))}>
          {t('client:back', { name: shorten(shown, 24) })}
        </ButtonLink>
      }
    >
      <StreamGone stream={key} />
      <ConnectionNotice account={account} name={accountName} own={own} />
      {store === null || stream === undefined ? (
        <Skeleton label={t('ui:loading')} lines={8} />
      ) : (
        <Publisher
          key={`${store}\n${key}`}
          draftKey={`${store}\n${key}`}
          stream={key}
          model={stream}
          canSend={own === 'live'}
        />
      )}
    </Page>
  );
}

interface PublisherProps {
  readonly draftKey: string;
  readonly stream: StreamKey;
  readonly model: StreamModel | null;
  readonly canSend: boolean;
}

function Publisher({ draftKey, stream, model, canSend }: PublisherProps) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const bulkJob = useJob('publishMany', stream);
  const [draft, change] = usePublishDraft(draftKey, model);
  const [answers, setAnswers] = useState<readonly PublishResultEntry[]>([]);
  const [sending, setSending] = useState(false);
  const faults = faultsOf(draft);
  const question = useQuestion({ stream });
  const questionFor = (count: number) => question('publish', 'guard:publish', { count, subject: named(draft.subject) });
  const send = async () => {
    if (sending) return;
    setSending(true);
    const result = await ask('publish', { stream, publication: publicationOf(draft) });
    setSending(false);
    setAnswers((before) =>
      [{ number: (before[0]?.number ?? 0) + 1, at: currentTime(), result }, ...before].slice(0, maxResultsShown),
    );
  };
  const isRunning = bulkJob.view.state === 'running' || bulkJob.view.state === 'starting';
  const start = (part: { readonly from?: number; readonly count?: number } = {}) =>
    bulkJob.start({ kind: 'publishMany', args: { stream, ...publishManyArgsOf(draft), ...part } });
  const refused = refusalOf(t, { canSend, isRunning, faults });
  return (
    <div className="grid items-start gap-4 @4xl:grid-cols-[minmax(0,1.2fr)_minmax(0,1fr)]">
      <Panel title={t('client:publish.message')}>
        <form noValidate className="flex flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
          <PublishForm draft={draft} faults={faults} model={model} onChange={change} />
          <div className="flex flex-wrap gap-2">
            <GuardedButton
              type="submit"
              look="primary"
              data-testid="publish-send"
              refused={refused}
              question={() => questionFor(draft.mode === 'one' ? 1 : publishManyArgsOf(draft).count)}
              onConfirm={() => (draft.mode === 'one' ? void send() : start())}
            >
              {draft.mode === 'many'
                ? t('client:publish.start')
                : t(sending ? 'client:publish.sending' : 'client:publish.send')}
            </GuardedButton>
          </div>
        </form>
      </Panel>
      <div className="flex min-w-0 flex-col gap-4">
        {bulkJob.view.state !== 'idle' && (
          <PublishProgress
            control={bulkJob}
            question={questionFor}
            onContinue={canSend && isFaultless(faults) ? (from, count) => start({ from, count }) : null}
          />
        )}
        <Panel title={t('client:publish.results')} padding="none">
          <PublishResults answers={answers} />
        </Panel>
      </div>
    </div>
  );
}

/** Returns why the draft cannot be published now, or `undefined` if it can. */
function refusalOf(
  t: Translate,
  now: { readonly canSend: boolean; readonly isRunning: boolean; readonly faults: DraftFaults },
): string | undefined {
  if (!now.canSend) return t('client:connection.refused');
  if (now.isRunning) return t('client:publish.running');
  if (now.faults.fields.subject !== undefined) return t('client:publish.subjectInvalid');
  return isFaultless(now.faults) ? undefined : t('client:publish.faulty');
}

function PublishResults({ answers }: { readonly answers: readonly PublishResultEntry[] }) {
  const { t } = useTranslation();
  if (answers.length === 0) return <EmptyState title={t('client:publish.nothingYet')} />;
  return (
    // Announce new rows, not changing ages.
    <ul aria-live="polite" aria-relevant="additions" className="flex max-h-96 flex-col overflow-y-auto" tabIndex={0}>
      {answers.map(({ number, at, result }) => (
        <li
          key={number}
          data-testid="publish-answer"
          data-state={result.ok ? (result.value.duplicate ? 'duplicate' : 'stored') : 'failed'}
          className="flex items-start justify-between gap-3 border-b border-line px-3 py-1.5 last:border-b-0"
        >
          <span className="flex min-w-0 gap-2">
            <Mark tone={result.ok ? 'ok' : 'warn'} className="mt-1" />
            <span className="min-w-0 wrap-anywhere">{describePublishResult(t, result)}</span>
          </span>
          <span className="type-small shrink-0 text-text-3">
            <Age at={at} ago />
          </span>
        </li>
      ))}
    </ul>
  );
}

function describePublishResult(t: Translate, result: PublishResultEntry['result']): string {
  if (!result.ok) return describeQueryFailure(t, result.error);
  const { stream, sequence, duplicate } = result.value;
  const values = { stream: literal(stream), sequence: formatCount(sequence) };
  return t(duplicate ? 'client:publish.duplicate' : 'client:publish.stored', values);
}
