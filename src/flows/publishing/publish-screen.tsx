import type { PublishArgs } from '#domain/publishing/publish.ts';
import { useDraftEncoding } from './use-draft-encoding.tsx';
import { useState } from 'react';
import * as v from 'valibot';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import {
  faultsOf,
  firstSubject,
  headerLinesOf,
  isFaultless,
  publicationOf,
  publishManyArgsOf,
  type DraftFaults,
  type PublishDraft,
} from '#domain/publishing/publish-draft.ts';
import { subjectRefusal } from '#domain/publishing/publish-subject.ts';
import { draftFrom, republicationOf, republishRefusal, withEditedId } from '#domain/publishing/republish.ts';
import { isRollup } from '#domain/publishing/rollup.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { randomId } from '#lib/random-id.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useAccountQuery, useRunAccountQuery } from '#state/account/use-account-query.ts';
import { useJob } from '#state/actions/use-job.ts';
import { useStoreKey } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { searchText, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { currentTime } from '#ui/use-now.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { named, useQuestion } from '#flows/guard/questions.ts';
import { MessageContent } from '#flows/messages/message-reader.tsx';
import { sequenceOf } from '#flows/messages/messages-search-params.ts';
import { StreamGone } from '#flows/stream-gone.tsx';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { PublishForm } from './publish-form.tsx';
import { PublishProgress } from './publish-progress.tsx';
import { PublishResults, readBack, type PublishResultEntry } from './publish-results.tsx';
import { RepublishPanel } from './republish-panel.tsx';
import { RollupDialog } from './rollup-dialog.tsx';
import { firstDraft, usePublishDraft } from './use-publish-draft.ts';

/** Maximum results kept on screen. */
const maxResultsShown = 50;

const publishSearch = v.object({ again: searchText('') });

/** Publishes one or many messages to a stream, or the stored message that `again` in the address names. */
export function PublishScreen({ stream: key }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const store = useStoreKey();
  const stream = useStream(key);
  const { account, name } = streamPlace(key);
  const { own, name: accountName } = useOwnConnection(account);
  const shown = literal(name);
  const again = sequenceOf(usePageSearch(publishSearch)[0].again);
  const draftKey = `${store ?? ''}\n${key}`;
  const canSend = own === 'live';
  return (
    <Page
      title={t('client:publish.title', { stream: shown })}
      lead={t('client:publish.lead', { stream: shown })}
      actions={
        <ButtonLink href={paths.stream(cluster, streamPlace(key))}>
          {t('client:back', { name: nameInWidth(name, 24) })}
        </ButtonLink>
      }
    >
      <StreamGone stream={key} />
      <ConnectionNotice account={account} name={accountName} own={own} />
      {store === null || stream === undefined ? (
        <Skeleton label={t('ui:loading')} lines={8} />
      ) : again === null ? (
        <Publisher key={draftKey} {...{ draftKey, stream: key, model: stream, canSend }} original={null} />
      ) : (
        <Republisher
          key={`${draftKey}\n${String(again)}`}
          {...{ draftKey, stream: key, model: stream, canSend }}
          seq={again}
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

/** Loads the message. It gets a draft of its own, so that what the user was writing is kept. */
function Republisher({ seq, draftKey, ...rest }: PublisherProps & { readonly seq: Count }) {
  const { stream } = rest;
  const answer = useAccountQuery('message', { stream, at: { kind: 'sequence', seq } }, { keep: false });
  // The form stays if the message is removed meanwhile.
  const [original, keep] = useState<StreamMessage | null>(null);
  if (original === null && answer?.ok === true && answer.value !== null) keep(answer.value);
  if (original === null) return <MessageContent stream={stream} seq={seq} answer={answer} />;
  return <Publisher {...rest} draftKey={`${draftKey}\n${String(seq)} ${original.timeText}`} original={original} />;
}

function Publisher({
  draftKey,
  stream,
  model,
  canSend,
  original,
}: PublisherProps & { readonly original: StreamMessage | null }) {
  const { t } = useTranslation();
  const ask = useRunAccountQuery();
  const bulkJob = useJob('publishMany', stream);
  const [draft, setDraft] = usePublishDraft(draftKey, () =>
    original === null
      ? firstDraft(model)
      : draftFrom(original, `${streamPlace(stream).name}-${String(original.seq)}.bin`),
  );
  const change = (part: Partial<PublishDraft>) =>
    setDraft(original === null ? part : withEditedId(original, draft, part, randomId().slice(0, 8)));
  const [answers, setAnswers] = useState<readonly PublishResultEntry[]>([]);
  const [sending, setSending] = useState(false);
  const [isConfirming, setConfirming] = useState(false);
  const mayPurge = useMayRun('streamPurge');
  const headers = headerLinesOf(draft);
  const faults = faultsOf(draft);
  const { sent, fault, field } = useDraftEncoding(stream, draft, original, change);
  const question = useQuestion({ stream });
  const questionFor = (count: number) => question('publish', 'guard:publish', { count, subject: named(draft.subject) });
  const send = async (confirmed: Pick<PublishArgs, 'rollup'> = {}) => {
    if (sending) return;
    setSending(true);
    const publication = original === null ? publicationOf(sent) : republicationOf(original, sent);
    const result = await ask('publish', {
      stream,
      publication,
      ...confirmed,
      ...(original && { again: original.seq }),
    });
    const check = original !== null && result.ok ? await readBack(ask, stream, result.value, publication) : null;
    setSending(false);
    setAnswers((before) =>
      [{ number: (before[0]?.number ?? 0) + 1, at: currentTime(), result, check }, ...before].slice(0, maxResultsShown),
    );
  };
  const isRunning = bulkJob.view.state === 'running' || bulkJob.view.state === 'starting';
  const start = (part: { readonly from?: number; readonly count?: number } = {}) =>
    bulkJob.start({ kind: 'publishMany', args: { stream, ...publishManyArgsOf(draft), ...part } });
  const obstacle = original === null ? null : republishRefusal(model?.config ?? null, draft.subject);
  const refused =
    obstacle === null
      ? (refusalOf(t, { canSend, isRunning, faults }) ?? fault ?? prohibitionOf(t, draft, model, mayPurge))
      : t(`messages:again.refusal.${obstacle}`);
  return (
    <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-[minmax(0,1.2fr)_minmax(0,1fr)]">
      {original !== null && (
        <div className="min-w-0 @4xl:col-span-2">
          <RepublishPanel stream={stream} message={original} draft={sent} />
        </div>
      )}
      <Panel title={t('client:publish.message')}>
        <form noValidate className="flex flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
          <PublishForm
            draft={draft}
            faults={faults}
            model={model}
            onChange={change}
            isSingle={original !== null}
            encoding={field}
          />
          <div className="flex flex-wrap gap-2">
            {isRollup(headers) ? (
              <Button
                type="submit"
                look="primary"
                refused={refused}
                disabled={sending}
                onClick={() => setConfirming(true)}
              >
                {t('client:rollup.open')}
              </Button>
            ) : (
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
            )}
          </div>
        </form>
        {isConfirming && (
          <RollupDialog
            rollup={{ stream, subject: draft.subject, headers }}
            onClose={() => setConfirming(false)}
            onConfirm={(confirmed) => {
              setConfirming(false);
              void send({ rollup: confirmed });
            }}
          />
        )}
      </Panel>
      <div className="flex min-w-0 flex-col gap-4 @4xl:sticky @4xl:top-4">
        {bulkJob.view.state !== 'idle' && (
          <PublishProgress
            control={bulkJob}
            question={questionFor}
            onContinue={canSend && isFaultless(faults) ? (from, count) => start({ from, count }) : null}
          />
        )}
        {(answers.length > 0 || bulkJob.view.state === 'idle') && (
          <Panel title={t('client:publish.results')} padding="none">
            <PublishResults stream={stream} answers={answers} />
          </Panel>
        )}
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

/** Returns why a valid draft is not allowed, or `undefined` if it is. */
function prohibitionOf(
  t: Translate,
  draft: PublishDraft,
  model: StreamModel | null,
  mayPurge: boolean,
): string | undefined {
  const refusal = subjectRefusal(model?.config?.subjects ?? null, firstSubject(draft));
  if (refusal !== null) return t(`client:notSent.${refusal}`);
  if (!isRollup(headerLinesOf(draft))) return undefined;
  if (!mayPurge) return t('client:rollup.forbidden');
  return draft.mode === 'many' ? t('client:rollup.inSeries') : undefined;
}
