import { useMemo } from 'react';
import { isSubset } from '#domain/base/subjects.ts';
import { maxReplyWait, sendingRefusal } from '#domain/live-subjects/request.ts';
import type { SubjectWatchArgs } from '#domain/live-subjects/watch.ts';
import { bodyOf } from '#domain/publishing/body-file.ts';
import { emptyDraft, faultsOf, headerLinesOf, isFaultless } from '#domain/publishing/publish-draft.ts';
import { matchesStreamSubjects } from '#domain/publishing/publish-subject.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useStreams } from '#state/cluster/use-streams.ts';
import { formatDuration } from '#text/format.ts';
import { fullName } from '#text/name-label.ts';
import { Select } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { named } from '#flows/guard/questions.ts';
import { EncodingField, useEncoded } from '#flows/messages/protobuf/encoding-field.tsx';
import { BodyField, Headers } from '#flows/publishing/publish-form.tsx';
import { RequestResults } from './request-results.tsx';
import { TargetFields, targetRefusal, type SubjectTarget } from './target-fields.tsx';
import type { Requests } from './use-requests.ts';

const waits = [1000, 5000, maxReplyWait];

interface RequestPartProps {
  readonly target: SubjectTarget;
  readonly requests: Requests;
  /** The watch that this page is running. */
  readonly watched: SubjectWatchArgs | undefined;
}

/** The form of a request, next to the replies. */
export function RequestPart({ target, requests, watched }: RequestPartProps) {
  const { t } = useTranslation();
  const nameOf = useAccountNames();
  const { account, subject } = target;
  const { change, isWaiting } = requests;
  const { wait, type, file, body: text } = requests.draft;
  const draft = { ...emptyDraft, ...requests.draft, subject };
  const form = { draft, faults: faultsOf(draft), model: null, onChange: change };
  const headers = headerLinesOf(draft);
  const encoded = useEncoded(account, file === null ? type : '', text);
  const hasOrder = sendingRefusal(subject, headers) === 'serverHeader';
  const refused =
    targetRefusal(t, target, 'send') ??
    (hasOrder ? t('client:notSent.serverHeader') : undefined) ??
    (isFaultless(form.faults) && encoded?.ok !== false ? undefined : t('client:publish.faulty')) ??
    (isWaiting ? t('live-subjects:request.waiting') : undefined);
  const send = () => {
    target.onUse();
    void requests.send({ account, subject, headers, wait, body: encoded?.ok ? encoded.value : bodyOf(text, file) });
  };
  const question = () => ({
    action: 'request',
    summary: t('live-subjects:request.question', { subject: named(subject), account: named(nameOf(account)) }),
  });
  return (
    <div className="grid items-start gap-x-8 gap-y-4 @4xl:grid-cols-2">
      <Panel title={t('live-subjects:request.tab')}>
        <form noValidate className="flex flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
          <div className="flex flex-wrap items-start gap-x-3 gap-y-2">
            <TargetFields target={target} use="send" />
          </div>
          <BodyField {...form} />
          {file === null && (
            <EncodingField
              {...{ account, subject, headers, type, encoded }}
              onType={(name) => change({ type: name })}
            />
          )}
          <Headers {...form} />
          {hasOrder && <p className="text-crit-ink">{t('client:notSent.serverHeader')}</p>}
          <StoredNotice target={target} />
          {watched?.account === account && subject !== '' && isSubset(subject, watched.subject) && (
            <Notice tone="warn" title={t('live-subjects:request.watched')} />
          )}
          <div className="flex flex-wrap items-end gap-3">
            <Select
              label={t('live-subjects:request.wait')}
              value={String(wait)}
              options={waits.map((ms) => ({ value: String(ms), label: formatDuration(ms) }))}
              onValue={(ms) => change({ wait: Number(ms) })}
            />
            <GuardedButton type="submit" look="primary" className="h-8" {...{ refused, question }} onConfirm={send}>
              {t(isWaiting ? 'live-subjects:request.waiting' : 'live-subjects:request.send')}
            </GuardedButton>
          </div>
        </form>
      </Panel>
      <RequestResults sent={requests.sent} />
    </div>
  );
}

/** Warns that a request to a stream's subject is stored like any message. */
function StoredNotice({ target: { account, subject } }: Pick<RequestPartProps, 'target'>) {
  const { t } = useTranslation();
  const { rows } = useStreams();
  const storing = useMemo(
    () => rows.find((one) => one.account === account && matchesStreamSubjects(one.config?.subjects ?? [], subject)),
    [rows, account, subject],
  );
  if (storing === undefined || subject === '') return null;
  return (
    <Notice tone="warn" title={t('live-subjects:request.stored', { stream: fullName(storing.name) })}>
      {t('live-subjects:request.storedBody')}
    </Notice>
  );
}
