import { MessageBody } from './protobuf/message-body.tsx';
import { ChevronDown, ChevronUp, Download, X } from 'lucide-react';
import { useCallback, useEffect, useRef, type Ref } from 'react';
import { type StreamMessage as StoredMessage, fieldsOf } from '#domain/messages/reading/messages.ts';
import type { Count } from '#domain/base/count.ts';
import { streamPlace, type StreamKey, accountInKey } from '#domain/base/ids.ts';
import { invalidateAccountQuery, useAccountQuery, type AccountQueryResult } from '#state/account/use-account-query.ts';
import { formatBytes, formatBytesParts, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatExact, joinFacts } from '#text/locale.ts';
import { Button, IconButton } from '#ui/button.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { isTyping } from '#ui/keys.ts';
import { Message } from '#ui/message.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { saveFile } from '#ui/save-file.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { HexView } from '#widgets/messages/hex-view.tsx';
import { Name } from '#widgets/name.tsx';
import { RepublishLink } from '#flows/publishing/republish-link.tsx';
import { CommandButton } from '#flows/command-button.tsx';
import { AccountQueryErrorNotice } from '#flows/account/account-query-error.tsx';
import type { MessageListRow } from './message-rows.ts';

interface MessageReaderProps {
  /** The part that scrolls, which can take the focus. */
  readonly ref: Ref<HTMLDivElement>;
  readonly stream: StreamKey;
  readonly seq: Count;
  /** The adjacent list, which the keyboard shortcuts step through. */
  readonly rows: readonly MessageListRow[];
  readonly onSelect: (seq: Count | null) => void;
  /** Called after a delete was sent, whatever the outcome. */
  readonly onChanged: () => void;
  /** Called when the list's last message is opened, so that more can be loaded. */
  readonly onEnd?: (() => void) | undefined;
}

/** Shows one full message: its subject, timestamp, headers and body. */
export function MessageReader({ ref, stream, seq, rows, onSelect, onChanged, onEnd }: MessageReaderProps) {
  const { t } = useTranslation();
  const answer = useAccountQuery('message', { stream, at: { kind: 'sequence', seq } }, { keep: false });
  const { previous, next, isLast } = neighbours(rows, seq);
  useStepKeys(previous, next, onSelect);
  useEffect(() => {
    if (isLast) onEnd?.();
  }, [isLast, onEnd]);
  return (
    <Panel
      className="min-h-60 flex-[4] overflow-hidden"
      title={t('messages:message')}
      meta={formatCount(seq)}
      padding="none"
      right={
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
          <IconButton label={t('ui:close')} onClick={() => onSelect(null)}>
            <X size={16} aria-hidden />
          </IconButton>
        </>
      }
    >
      <div
        ref={ref}
        tabIndex={-1}
        className="flex min-h-0 flex-1 flex-col gap-4 overflow-y-auto p-3 focus-visible:focus-ring-inset"
        data-testid="reader"
        aria-live="polite"
      >
        <MessageContent stream={stream} seq={seq} answer={answer} />
        <div className="flex shrink-0 flex-wrap justify-end gap-2">
          {answer?.ok === true && answer.value !== null && <RepublishLink stream={stream} seq={seq} size="small" />}
          <CommandButton
            size="small"
            command={
              answer?.ok === true && answer.value !== null
                ? { kind: 'messageDelete', stream, sequence: seq, erase: false }
                : null
            }
            name={`${streamPlace(stream).name} ${formatCount(seq)}`}
            onSent={() => {
              invalidateAccountQuery('message');
              onChanged();
            }}
          />
        </div>
      </div>
    </Panel>
  );
}

interface MessageContentProps extends Pick<MessageReaderProps, 'stream' | 'seq'> {
  readonly answer: AccountQueryResult<'message'> | null;
}

/** A message's subject, time, headers and body, or why they cannot be shown. */
export function MessageContent({ stream, seq, answer }: MessageContentProps) {
  const { t } = useTranslation();
  if (answer === null) return <Skeleton label={t('ui:loading')} lines={6} />;
  if (!answer.ok) return <AccountQueryErrorNotice problem={answer.error} account={streamPlace(stream).account} />;
  if (answer.value !== null) return <MessageDetails message={answer.value} stream={stream} />;
  return (
    <Notice tone="unknown" title={t('messages:noMessage', { seq: formatCount(seq) })}>
      <p>{t('messages:noMessageBody')}</p>
    </Notice>
  );
}

function MessageDetails({ message, stream }: { readonly message: StoredMessage; readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const { subject, time, timeText, body, opened, headers } = message;
  const file = (bytes: Uint8Array, ending: string) =>
    saveFile(new Blob([new Uint8Array(bytes)]), `${streamPlace(stream).name}-${String(message.seq)}${ending}`);
  return (
    <>
      <KeyValues
        items={[
          { label: t('messages:subject'), value: <Name text={subject} className="type-mono break-all" /> },
          {
            label: t('messages:stored'),
            value: (
              <Message
                id="messages:storedAt"
                values={{ time: formatExact(time) }}
                elements={{
                  age: (
                    <span className="text-text-3">
                      <Age at={time} ago />
                    </span>
                  ),
                }}
              />
            ),
            title: literal(timeText),
          },
          { label: t('messages:size'), value: formatBytes(body.length), title: formatBytesParts(body.length).exact },
        ]}
      />
      <Headers headers={headers} />
      <section className="flex shrink-0 flex-col gap-2">
        <div className="flex flex-wrap items-center justify-between gap-2">
          <h3 className="type-label text-text-3">{t('messages:body.title')}</h3>
          <Button size="small" disabled={body.length === 0} onClick={() => file(body, '.bin')}>
            <Download size={14} aria-hidden />
            {t('messages:body.download')}
          </Button>
        </div>
        {body.length === 0 ? (
          <p className="text-text-2">{t('messages:body.none')}</p>
        ) : (
          <>
            {opened !== null && <DecompressionNote opened={opened} packed={body.length} />}
            <MessageBody
              key={String(message.seq)}
              account={accountInKey(stream)}
              subject={subject}
              headers={fieldsOf(headers)}
              body={opened?.kind === 'opened' ? opened.bytes : body}
            />
            {opened?.kind === 'opened' && (
              <div>
                <Button size="small" onClick={() => file(opened.bytes, '.opened')}>
                  <Download size={14} aria-hidden />
                  {t('messages:body.downloadOpened')}
                </Button>
              </div>
            )}
          </>
        )}
      </section>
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

export function Headers({ headers }: Pick<StoredMessage, 'headers'>) {
  const { t } = useTranslation();
  if (headers.kind === 'unreadable') {
    return (
      <section className="flex shrink-0 flex-col gap-2">
        <h3 className="type-label text-text-3">{t('messages:headers.title')}</h3>
        <p className="text-warn-ink">{t('messages:headers.unreadable')}</p>
        <HexView bytes={headers.block} />
      </section>
    );
  }
  if (headers.fields.length === 0) return null;
  return (
    <section className="flex shrink-0 flex-col gap-1">
      <h3 className="type-label text-text-3">
        {joinFacts([t('messages:headers.title'), formatCount(headers.fields.length)])}
      </h3>
      <dl className="type-mono grid max-h-60 grid-cols-[fit-content(50%)_1fr] gap-x-4 gap-y-1 overflow-y-auto">
        {headers.fields.map(([name, value], index) => (
          // Header names may repeat, and their order is part of the message.
          <div key={`${String(index)} ${name}`} className="contents">
            <dt className="break-all text-text-3">
              <bdi>{literal(name)}</bdi>
            </dt>
            <dd className="min-w-0 break-all">
              <bdi>{literal(value)}</bdi>
            </dd>
          </div>
        ))}
      </dl>
    </section>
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
export function useStepKeys(previous: Count | null, next: Count | null, onSelect: (seq: Count | null) => void): void {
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
