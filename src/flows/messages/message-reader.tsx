import { MessageBody } from './protobuf/message-body.tsx';
import { ChevronDown, ChevronRight, ChevronUp } from 'lucide-react';
import { use, useCallback, useEffect, useRef, type ReactNode } from 'react';
import { type StreamMessage as StoredMessage, fieldsOf } from '#domain/messages/reading/messages.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey, accountInKey } from '#domain/base/ids.ts';
import { invalidateAccountQuery, useAccountQuery, type AccountQueryResult } from '#state/account/use-account-query.ts';
import { formatBytes, formatBytesParts, formatCount } from '#text/format.ts';
import { literal, shorten } from '#text/literal.ts';
import { formatMoment } from '#text/locale.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { isTyping } from '#ui/keys.ts';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { saveFile } from '#ui/save-file.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { HexView } from '#widgets/messages/hex-view.tsx';
import { Marked, MarksContext } from '#widgets/messages/marked.tsx';
import { Name } from '#widgets/name.tsx';
import { RepublishLink } from '#flows/publishing/republish-link.tsx';
import { CommandButton } from '#flows/command-button.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import { ConsumerFates } from './consumer-fates.tsx';
import type { MessageListRow } from './message-rows.ts';
import { SidePane } from './split-view.tsx';

interface MessageReaderProps<Place> {
  readonly stream: StreamKey;
  readonly seq: Count;
  /** In place of its sequence. */
  readonly title?: ReactNode;
  /** Its neighbours in the adjacent list, which the keyboard shortcuts step through. */
  readonly previous: Place | null;
  readonly next: Place | null;
  readonly onSelect: (place: Place | null) => void;
  /** Called after a delete was sent, whatever the outcome. */
  readonly onChanged?: () => void;
}

/** Shows one full message beside its list. */
export function MessageReader<Place>(props: MessageReaderProps<Place>) {
  const { stream, seq, title, previous, next, onSelect, onChanged } = props;
  const { t } = useTranslation();
  const answer = useAccountQuery('message', { stream, at: { kind: 'sequence', seq } }, { keep: false });
  useStepKeys(previous, next, onSelect);
  const isStored = answer?.ok === true && answer.value !== null;
  return (
    <SidePane
      testId="reader"
      title={title ?? t('messages:numbered', { seq: formatCount(seq) })}
      onClose={() => onSelect(null)}
      tools={
        <>
          <IconButton
            label={t('messages:previous')}
            disabled={previous === null}
            onClick={() => previous !== null && onSelect(previous)}
          >
            <ChevronUp size={16} aria-hidden />
          </IconButton>
          <IconButton
            label={t('messages:next')}
            disabled={next === null}
            onClick={() => next !== null && onSelect(next)}
          >
            <ChevronDown size={16} aria-hidden />
          </IconButton>
        </>
      }
      actions={
        <>
          {isStored && <RepublishLink stream={stream} seq={seq} />}
          <CommandButton
            command={isStored ? { kind: 'messageDelete', stream, sequence: seq, erase: false } : null}
            name={`${streamPlace(stream).name} ${formatCount(seq)}`}
            onSent={() => {
              invalidateAccountQuery('message');
              onChanged?.();
            }}
          />
        </>
      }
    >
      <div className="flex flex-col gap-3" aria-live="polite">
        <MessageContent stream={stream} seq={seq} answer={answer} hasConsumers />
      </div>
    </SidePane>
  );
}

interface MessageContentProps {
  readonly stream: StreamKey;
  readonly seq: Count;
  readonly answer: AccountQueryResult<'message'> | null;
  /** Also says what has become of it at each consumer. */
  readonly hasConsumers?: boolean;
}

/** A message's subject, time, headers and body, or why they cannot be shown. */
export function MessageContent({ stream, seq, answer, hasConsumers = false }: MessageContentProps) {
  const { t } = useTranslation();
  if (answer === null) return <Skeleton label={t('ui:loading')} lines={6} />;
  if (!answer.ok) return <AccountQueryErrorNotice problem={answer.error} account={streamPlace(stream).account} />;
  if (answer.value !== null) return <MessageDetails message={answer.value} {...{ stream, hasConsumers }} />;
  return (
    <Notice tone="unknown" title={t('messages:noMessage', { seq: formatCount(seq) })}>
      <p>{t('messages:noMessageBody')}</p>
    </Notice>
  );
}

interface MessageDetailsProps extends Required<Pick<MessageContentProps, 'stream' | 'hasConsumers'>> {
  readonly message: StoredMessage;
}

function MessageDetails({ message, stream, hasConsumers }: MessageDetailsProps) {
  const { t } = useTranslation();
  const { subject, time, timeText, body, opened, headers } = message;
  const file = (bytes: Uint8Array, ending: string) =>
    saveFile(new Blob([new Uint8Array(bytes)]), `${streamPlace(stream).name}-${String(message.seq)}${ending}`);
  return (
    <>
      <p className="type-small flex flex-wrap gap-x-3 gap-y-0.5 text-text-2">
        <Name text={subject} className="type-mono break-all text-text" />
        <span title={literal(timeText)}>
          <Message
            id="messages:storedAt"
            values={{ time: formatMoment(time) }}
            elements={{ age: <Age at={time} ago /> }}
          />
        </span>
        <span title={formatBytesParts(body.length).exact}>{formatBytes(body.length)}</span>
      </p>
      {hasConsumers && (
        <ConsumerFates key={[stream, message.seq, time].join()} message={{ stream, seq: message.seq, subject, time }} />
      )}
      {body.length === 0 ? (
        <p className="text-text-2">{t('messages:body.none')}</p>
      ) : (
        <MessageBody
          key={[stream, message.seq].join()}
          account={accountInKey(stream)}
          subject={subject}
          headers={fieldsOf(headers)}
          body={opened?.kind === 'opened' ? opened.bytes : body}
          onDownload={() => file(body, '.bin')}
        />
      )}
      {opened !== null && (
        <div className="flex flex-wrap items-center justify-between gap-2">
          <DecompressionNote opened={opened} packed={body.length} />
          {opened.kind === 'opened' && (
            <Button size="small" onClick={() => file(opened.bytes, '.opened')}>
              {t('messages:body.downloadOpened')}
            </Button>
          )}
        </div>
      )}
      <Headers headers={headers} isFolded />
    </>
  );
}

/** Describes the result of decompressing a body. */
function DecompressionNote({
  opened,
  packed,
}: {
  readonly opened: NonNullable<StoredMessage['opened']>;
  readonly packed: number;
}) {
  const { t } = useTranslation();
  const { packing } = opened;
  if (opened.kind !== 'opened') {
    return <p className="text-warn-ink">{t(`messages:body.${opened.kind}`, { packing })}</p>;
  }
  const sizes = { packing, packed: formatBytes(packed), size: formatBytes(opened.bytes.length) };
  return <p className="text-text-2">{t(opened.whole ? 'messages:body.opened' : 'messages:body.openedPart', sizes)}</p>;
}

/** Folded headers open if they hold the text that was searched for. */
export function Headers({
  headers,
  isFolded = false,
}: Pick<StoredMessage, 'headers'> & { readonly isFolded?: boolean }) {
  const { t } = useTranslation();
  const sought = use(MarksContext).text;
  const fields = fieldsOf(headers);
  if (headers.kind === 'read' && fields.length === 0) return null;
  const isFound = fields.some((field) => sought?.test(field.join(': ')));
  return (
    <details open={!isFolded || isFound || headers.kind === 'unreadable'} className="group/headers shrink-0">
      <summary className="flex min-h-7 cursor-pointer list-none items-center gap-1.5">
        <ChevronRight size={14} aria-hidden className="shrink-0 text-text-3 group-open/headers:rotate-90" />
        <span className="shrink-0">{t('messages:headers.title')}</span>
        <bdi className="type-small ml-auto truncate pl-4 text-text-3 group-open/headers:hidden">
          {shorten(literal(fields.map(([name]) => name).join(', ')), 200)}
        </bdi>
      </summary>
      {headers.kind === 'unreadable' ? (
        <>
          <p className="text-warn-ink">{t('messages:headers.unreadable')}</p>
          <HexView bytes={headers.block} />
        </>
      ) : (
        <dl className="type-mono grid grid-cols-[fit-content(50%)_1fr] gap-x-4 gap-y-1 pl-5">
          {fields.map(([name, value], index) => (
            // Header names may repeat, and their order is part of the message.
            <div key={`${String(index)} ${name}`} className="contents">
              <dt className="break-all text-text-3">
                <bdi>
                  <Marked text={literal(name)} />
                </bdi>
              </dt>
              <dd className="min-w-0 break-all">
                <bdi>
                  <Marked text={literal(value)} />
                </bdi>
              </dd>
            </div>
          ))}
        </dl>
      )}
    </details>
  );
}

/** Returns the previous and next message in the list. */
export function neighbours(rows: readonly MessageListRow[], seq: Count) {
  const sequences = rows.flatMap((row) => (row.kind === 'message' ? [row.message.seq] : []));
  const at = sequences.indexOf(seq);
  return {
    previous: at > 0 ? (sequences[at - 1] ?? null) : null,
    next: at < 0 ? null : (sequences[at + 1] ?? null),
    isLast: at >= 0 && at === sequences.length - 1,
  };
}

/**
 * `j` and `k` step through the messages unless the list has focus; Escape closes the reader. All are ignored while
 * typing in a field.
 */
export function useStepKeys<Place>(
  previous: Place | null,
  next: Place | null,
  onSelect: (place: Place | null) => void,
): void {
  const latest = useRef({ previous, next, onSelect });
  useEffect(() => {
    latest.current = { previous, next, onSelect };
  });
  const onKey = useCallback((event: KeyboardEvent) => {
    if (event.defaultPrevented || isTyping(event) || event.ctrlKey || event.metaKey || event.altKey) return;
    if (document.querySelector('dialog[open]') !== null) return;
    const isInList = event.target instanceof HTMLElement && event.target.getAttribute('role') === 'row';
    const { previous: up, next: down, onSelect: select } = latest.current;
    if (event.key === 'Escape') select(null);
    else if (!isInList && event.key === 'j' && down !== null) select(down);
    else if (!isInList && event.key === 'k' && up !== null) select(up);
    else return;
    event.preventDefault();
  }, []);
  useEffect(() => {
    document.addEventListener('keydown', onKey);
    return () => document.removeEventListener('keydown', onKey);
  }, [onKey]);
}
