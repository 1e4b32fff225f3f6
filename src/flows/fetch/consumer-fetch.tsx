import { consumerPlace, streamPlace, type ConsumerKey, accountInKey } from '#domain/base/ids.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { useOwnConnection } from '#state/account/use-access.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { useConsumer } from '#state/cluster/use-streams.ts';
import { formatDuration, formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { useQuestion } from '#flows/guard/questions.ts';
import { ConnectionNotice } from '#flows/account/connection-notice.tsx';
import { DeliveryRow } from './delivery-row.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { FetchForm } from './fetch-form.tsx';
import { useDeliveries, type FetchOutcome } from './use-deliveries.ts';

/** Fetches a consumer's next messages as a client would. The user acknowledges each by hand. */
export function ConsumerFetch({ consumer }: { readonly consumer: ConsumerKey }) {
  const { t } = useTranslation();
  const { stream } = consumerPlace(consumer);
  const { account } = streamPlace(stream);
  const { own, name } = useOwnConnection(account);
  const model = useConsumer(consumer).row;
  const answer = useAccountQuery('consumerDetail', { consumer });
  const question = useQuestion({ consumer });
  const detail = answer?.ok === true ? answer.value : null;
  const policy = model?.config?.ackPolicy ?? null;
  const deliveries = useDeliveries(consumer, policy === 'all' ? 'allBefore' : 'one');
  // With backoff, each delivery has its own ack wait.
  // https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L6027
  const waited = policy === 'none' || hasBackOff(model) ? null : (model?.config?.ackWait ?? null);
  const pushedTo = model?.config?.deliverSubject ?? null;
  const { rows, isFetching, outcome } = deliveries;
  const open = rows.filter(({ state, delivery }) => state.kind === 'open' && delivery.reply !== null);
  const canSettle = own === 'live' && policy !== 'none';
  return (
    <Panel title={t('client:fetch.panel')} padding="none">
      <div className="flex flex-col gap-3 border-b border-line p-3">
        <ConnectionNotice
          account={account}
          name={name}
          own={own}
          partial={{ title: t('client:fetch.cannotAcknowledge'), body: t('client:fetch.prefix') }}
        />
        {pushedTo !== null ? (
          <Notice tone="unknown" title={t('client:fetch.push', { subject: literal(pushedTo) })} />
        ) : (
          <p className="text-text-2">{describeAckPolicy(t, model)}</p>
        )}
        {detail?.facts.priorityPolicy === 'pinned_client' && (
          <p className="text-text-2">
            {t('client:fetch.pinned', { wait: formatDuration(Number(detail.config.priorityTimeout) / 1e6) })}
          </p>
        )}
        <FetchForm
          config={detail?.config ?? null}
          // The priority groups are unknown until the consumer's info arrives.
          disabled={pushedTo !== null || answer === null}
          isFetching={isFetching}
          question={(count) => question('fetch', 'guard:fetch', { count })}
          onFetch={(order) => void deliveries.fetch(order)}
          onGiveUp={deliveries.giveUp}
        >
          {canSettle && open.length > 1 && (
            <GuardedButton
              data-testid="acknowledge-all"
              question={() => question('acknowledge', 'guard:acknowledgeAll', { messages: open.length })}
              onConfirm={() => void deliveries.acknowledge(open)}
            >
              {t('client:fetch.acknowledgeAll', { count: open.length })}
            </GuardedButton>
          )}
          {rows.length > 0 && !isFetching && (
            <Button look="quiet" onClick={deliveries.clear}>
              {t('client:fetch.clear')}
            </Button>
          )}
        </FetchForm>
        <p role="status" data-testid="fetch-outcome" data-state={isFetching ? 'fetching' : (outcome?.kind ?? 'none')}>
          {isFetching ? t('client:fetch.fetching') : outcome !== null && describeFetchOutcome(t, outcome)}
        </p>
      </div>
      {rows.length === 0 ? (
        <EmptyState title={t('client:fetch.none')} />
      ) : (
        <ul aria-label={t('client:fetch.list')} className="flex max-h-[calc(70*var(--vh))] flex-col overflow-y-auto">
          {rows.map((row) => (
            <DeliveryRow
              key={row.id}
              account={accountInKey(stream)}
              row={row}
              canSettle={canSettle && row.delivery.reply !== null}
              ackWait={waited}
              question={({ kind }) =>
                question(kind, `guard:settle.${kind}`, { sequence: formatCount(row.delivery.sequence) })
              }
              onSettle={(verdict) => void deliveries.settle(row, verdict)}
            />
          ))}
        </ul>
      )}
    </Panel>
  );
}

function hasBackOff(model: ConsumerModel | undefined): boolean {
  const backOff = model?.config?.other['backoff'];
  return Array.isArray(backOff) && backOff.length > 0;
}

function describeAckPolicy(t: Translate, model: ConsumerModel | undefined): string {
  const config = model?.config ?? null;
  if (config === null) return t('client:fetch.policy.unknown');
  const { ackWait } = config;
  const policy = config.ackPolicy;
  switch (policy) {
    case 'none':
    case 'all':
    case 'flow_control':
      return t(`client:fetch.policy.${policy}`);
    default:
      return ackWait === null
        ? t('client:fetch.policy.explicitUnknown')
        : t('client:fetch.policy.explicit', { wait: formatDuration(ackWait) });
  }
}

function describeFetchOutcome(t: Translate, outcome: FetchOutcome): string {
  if (outcome.kind === 'givenUp') return t('client:fetch.cancelled');
  if (outcome.kind === 'failed') return describeQueryFailure(t, outcome.failure);
  const { end, count, text } = outcome;
  switch (end) {
    case 'complete':
    case 'empty':
    case 'expired':
    case 'limitReached':
      // i18next uses the `_zero` form for a count of 0 if there is one.
      return t(`client:fetch.end.${end}`, { count });
    case 'refused':
      return t('client:fetch.end.refused', { text: literal(text) });
    case 'consumerDeleted':
    case 'leaderChanged':
    case 'ackPendingFull':
    case 'unpinned':
    case 'nobodyListens':
    case 'connectionLost':
    case 'silent':
      return t(`client:fetch.end.${end}`);
  }
}
