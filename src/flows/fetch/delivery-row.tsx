import { MessageBody } from '#flows/messages/protobuf/message-body.tsx';
import { BodyPreview } from '#flows/messages/protobuf/body-preview.tsx';
import { startOf } from '#domain/messages/bodies/body-start.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { memo, useState, useMemo } from 'react';
import { previewOf } from '#domain/messages/bodies/preview.ts';
import type { AckResponse } from '#domain/account/consume.ts';
import type { DurationMs } from '#domain/base/time.ts';
import type { HostQuestion } from '#state/frame.ts';
import { formatAge, formatBytes, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatExact, formatMoment } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { useNow } from '#ui/use-now.ts';
import { PreviewText } from '#widgets/messages/preview-text.tsx';
import { Name } from '#widgets/name.tsx';
import { Status } from '#widgets/status.tsx';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import type { DeliveryItem, DeliveryState } from './use-deliveries.ts';

export interface DeliveryRowProps {
  readonly account: AccountId;
  readonly row: DeliveryItem;
  readonly canSettle: boolean;
  /** Time until redelivery; `null` if unknown or unlimited. */
  readonly ackWait: DurationMs | null;
  readonly question: (verdict: AckResponse) => HostQuestion;
  readonly onSettle: (verdict: AckResponse) => void;
}

/** Delay of a delayed NAK, in ms. */
const nakDelayMs = 30_000;

const verdicts: readonly {
  readonly word: AckResponse['kind'] | 'negativeDelayed';
  readonly verdict: AckResponse;
}[] = [
  { word: 'acknowledge', verdict: { kind: 'acknowledge' } },
  { word: 'negative', verdict: { kind: 'negative', delay: 0 } },
  { word: 'negativeDelayed', verdict: { kind: 'negative', delay: nakDelayMs } },
  { word: 'terminate', verdict: { kind: 'terminate', reason: '' } },
  { word: 'inProgress', verdict: { kind: 'inProgress' } },
];

/** One delivery: its metadata, body and acknowledgement buttons. */
export const DeliveryRow = memo(function DeliveryRow({
  account,
  row,
  canSettle,
  ackWait,
  question,
  onSettle,
}: DeliveryRowProps) {
  const { t } = useTranslation();
  const { delivery, state } = row;
  const isOpen = state.kind === 'open' || state.kind === 'failed';
  return (
    <li
      data-testid="delivery"
      data-sequence={String(delivery.sequence)}
      data-state={state.kind === 'settled' ? state.verdict : state.kind}
      className="flex flex-col gap-1.5 border-b border-line px-3 py-2 last:border-b-0"
    >
      <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
        <span className="type-strong">{t('client:fetch.sequence', { sequence: formatCount(delivery.sequence) })}</span>
        <Name text={delivery.subject} className="type-mono min-w-0 wrap-anywhere" />
        <span className="text-text-3" title={formatExact(delivery.at)}>
          {formatMoment(delivery.at)}
        </span>
        <span className={delivery.times > 1 ? 'text-warn-ink' : 'text-text-3'}>
          {delivery.times === 1 ? t('client:fetch.firstDelivery') : t('client:fetch.times', { count: delivery.times })}
        </span>
        <span className="text-text-3">{formatBytes(delivery.body.byteLength)}</span>
        <span className="text-text-3">{t('client:fetch.pending', { messages: delivery.pending })}</span>
        {isOpen && ackWait !== null && <Due at={row.since + ackWait} />}
        {state.kind !== 'open' && (
          <span className="ml-auto">
            <DeliveryStatus t={t} state={state} />
          </span>
        )}
      </div>
      {state.kind === 'failed' && (
        <p role="alert" className="text-warn-ink">
          {describeQueryFailure(t, state.failure)}
        </p>
      )}
      <Headers headers={delivery.headers} />
      <Body account={account} delivery={delivery} />
      {canSettle && isOpen && (
        <div className="flex flex-wrap gap-2">
          {verdicts.map(({ word, verdict }) => (
            <GuardedButton
              key={word}
              size="small"
              title={t(`client:fetch.meaning.${word}`)}
              aria-description={t(`client:fetch.meaning.${word}`)}
              question={() => question(verdict)}
              onConfirm={() => onSettle(verdict)}
            >
              {t(`client:fetch.${word}`)}
            </GuardedButton>
          ))}
        </div>
      )}
    </li>
  );
});

/** Shows the time left to acknowledge. */
function Due({ at }: { readonly at: number }) {
  const { t } = useTranslation();
  const left = at - useNow();
  return left > 0 ? (
    <span className="text-text-3">{t('client:fetch.due', { left: formatAge(left) })}</span>
  ) : (
    <span className="text-warn-ink">{t('client:fetch.overdue')}</span>
  );
}

function DeliveryStatus({ t, state }: { readonly t: Translate; readonly state: DeliveryState }) {
  switch (state.kind) {
    case 'open':
      return null;
    case 'sending':
      return <Status mark="busy" word={t('client:fetch.settled.sending')} />;
    case 'settled':
      return <Status mark="ok" word={t(`client:fetch.settled.${state.verdict}`)} />;
    case 'failed':
      return <Status mark="warn" word={t('client:fetch.settled.failed')} />;
  }
}

/** Shows a preview that expands to the full body. */
function Body({ account, delivery }: Pick<DeliveryRowProps, 'account'> & Pick<DeliveryItem, 'delivery'>) {
  const { subject, body } = delivery;
  const headers = useMemo(() => delivery.headers ?? [], [delivery]);
  const { start } = useMemo(() => startOf(body, headers), [body, headers]);
  const [isOpen, setOpen] = useState(false);
  const plain = <PreviewText preview={previewOf(body)} />;
  if (body.byteLength === 0) return plain;
  return (
    <details onToggle={(event) => setOpen(event.currentTarget.open)}>
      <summary className="wrap-anywhere">
        {start ? (
          <BodyPreview {...{ account, subject, start }} size={body.length}>
            {plain}
          </BodyPreview>
        ) : (
          plain
        )}
      </summary>
      <div className="pt-1.5">{isOpen && <MessageBody {...{ account, subject, headers, body }} />}</div>
    </details>
  );
}

function Headers({ headers }: { readonly headers: DeliveryItem['delivery']['headers'] }) {
  const { t } = useTranslation();
  if (headers === null) return <p className="text-warn-ink">{t('client:fetch.headersUnread')}</p>;
  if (headers.length === 0) return null;
  return (
    <dl className="type-mono type-small max-h-40 overflow-y-auto" tabIndex={0}>
      {headers.map(([name, value], index) => (
        <div key={index} className="flex gap-2">
          <dt className="shrink-0 text-text-3">{literal(name)}</dt>
          <dd className="min-w-0 wrap-anywhere">{literal(value)}</dd>
        </div>
      ))}
    </dl>
  );
}
