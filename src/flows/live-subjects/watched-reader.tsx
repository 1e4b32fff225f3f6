import { ChevronDown, ChevronUp, X } from 'lucide-react';
import type { Ref } from 'react';
import type { Count } from '#domain/base/count.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { WatchedMessage } from '#domain/live-subjects/watch.ts';
import { formatBytes, formatCount } from '#text/format.ts';
import { formatExact } from '#text/locale.ts';
import { IconButton } from '#ui/button.tsx';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { neighbours, useStepKeys } from '#flows/messages/message-reader.tsx';
import type { MessageListRow } from '#flows/messages/message-rows.ts';
import { LiveContents } from './live-contents.tsx';

interface WatchedReaderProps {
  /** The part that scrolls, which can take the focus. */
  readonly ref: Ref<HTMLDivElement>;
  readonly account: AccountId;
  readonly message: WatchedMessage;
  readonly rows: readonly MessageListRow[];
  readonly onSelect: (number: number | null) => void;
}

/** Shows one message of a watch. */
export function WatchedReader({ ref, account, message, rows, onSelect }: WatchedReaderProps) {
  const { t } = useTranslation();
  const { number, subject, reply, at, size, headers, body } = message;
  const { previous, next } = neighbours(rows, number);
  const select = (chosen: Count | null) => onSelect(chosen === null ? null : Number(chosen));
  useStepKeys(previous, next, select);
  const name = (text: string) => <Name text={text} className="type-mono break-all" />;
  return (
    <Panel
      className="min-h-60 flex-[4] overflow-hidden"
      title={t('messages:message')}
      meta={formatCount(number)}
      padding="none"
      right={
        <>
          <IconButton label={t('messages:previous')} disabled={previous === null} onClick={() => select(previous)}>
            <ChevronUp size={16} aria-hidden />
          </IconButton>
          <IconButton label={t('messages:next')} disabled={next === null} onClick={() => select(next)}>
            <ChevronDown size={16} aria-hidden />
          </IconButton>
          <IconButton label={t('ui:close')} onClick={() => select(null)}>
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
        <KeyValues
          items={[
            { label: t('messages:subject'), value: name(subject) },
            ...(reply === '' ? [] : [{ label: t('live-subjects:watch.replyTo'), value: name(reply) }]),
            { label: t('live-subjects:watch.receivedAt'), value: formatExact(at) },
            { label: t('messages:size'), value: formatBytes(size) },
          ]}
        />
        {headers === null && <p className="text-warn-ink">{t('live-subjects:watch.malformed')}</p>}
        {size > body.length && (
          <p className="text-warn-ink">{t('live-subjects:watch.cut', { size: formatBytes(body.length) })}</p>
        )}
        <LiveContents
          key={number}
          {...{ account, subject, body }}
          headers={headers ?? noHeaders}
          fileName={`watch-${String(number)}.bin`}
        />
      </div>
    </Panel>
  );
}

const noHeaders = [] as const;
