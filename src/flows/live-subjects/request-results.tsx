import { replyRuleSubject, serviceErrorOf } from '#domain/live-subjects/request.ts';
import { formatDuration } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatClock, joinFacts } from '#text/locale.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { Panel } from '#ui/panel.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { LiveContents } from './live-contents.tsx';
import type { SentRequest } from './use-requests.ts';

/** How the latest requests have ended. Only the newest is unfolded. */
export function RequestResults({ sent }: { readonly sent: readonly SentRequest[] }) {
  const { t } = useTranslation();
  const [newest] = sent;
  return (
    <Panel title={t('live-subjects:request.replies')} padding="none">
      <p role="status" className="sr-only">
        {newest && describe(t, newest).title}
      </p>
      {newest === undefined && <EmptyState title={t('live-subjects:request.none')} />}
      <div className="divide-y divide-line">
        {sent.map((request) => (
          <Result key={request.number} request={request} isOpen={request === newest} />
        ))}
      </div>
    </Panel>
  );
}

function Result({ request, isOpen }: { readonly request: SentRequest; readonly isOpen: boolean }) {
  const { t } = useTranslation();
  const { account, subject, at, result } = request;
  const { tone, title, detail } = describe(t, request);
  const reply = result.ok && result.value.kind === 'reply' ? result.value : null;
  return (
    <details open={isOpen} data-testid="request-result" data-tone={tone} className="px-3 py-2">
      <summary className="wrap-anywhere">
        <span className="inline-flex max-w-[calc(100%-1.5rem)] flex-wrap items-center gap-x-4 align-top">
          <Status mark={tone} word={title} />
          <Name text={subject} className="type-mono text-text-2" />
          <span className="text-text-3">{formatClock(at)}</span>
        </span>
      </summary>
      <div className="flex flex-col gap-3 pt-2">
        {detail !== '' && <p className="wrap-anywhere">{detail}</p>}
        {reply !== null && (
          <LiveContents
            account={account}
            subject={replyRuleSubject(subject)}
            headers={reply.headers}
            body={reply.body}
            fileName="reply.bin"
          />
        )}
      </div>
    </details>
  );
}

function describe(t: Translate, { result }: SentRequest): { tone: Tone; title: string; detail: string } {
  if (!result.ok)
    return { tone: 'crit', title: t('live-subjects:request.failed'), detail: describeQueryFailure(t, result.error) };
  const ending = result.value;
  const time = formatDuration(ending.took);
  if (ending.kind !== 'reply')
    return {
      tone: ending.kind === 'timeout' ? 'unknown' : 'warn',
      title: t(`live-subjects:request.${ending.kind}`, { time }),
      detail: t(`live-subjects:request.${ending.kind}Body`),
    };
  const error = serviceErrorOf(ending.headers);
  if (error === null) return { tone: 'ok', title: t('live-subjects:request.reply', { time }), detail: '' };
  const detail = shorten(joinFacts([literal(error.code), literal(error.text)]), 1000);
  return { tone: 'crit', title: t('live-subjects:request.serviceError', { time }), detail };
}
