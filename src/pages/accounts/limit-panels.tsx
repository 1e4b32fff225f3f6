import type { Count } from '#domain/base/count.ts';
import {
  connectionGauge,
  fullnessOf,
  leafNodeGauge,
  reservedGauge,
  shareOf,
  type AccountUsage,
  type Gauge,
  type Quota,
} from '#domain/cluster/model/account-usage.ts';
import { formatBytes, formatShare } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatClock, joinFacts, joinSentences } from '#text/locale.ts';
import { KeyValues } from '#ui/key-values.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Figure } from '#widgets/figure-column.tsx';
import { GaugeBar, inkOf, limitText, type Unit } from './gauge.tsx';

interface QuotaPanelProps {
  readonly quota: Quota;
  /** Where access to the account's API is set up. */
  readonly accessHref: string | null;
  readonly className: string | undefined;
}

/** One set of JetStream limits. */
export function QuotaPanel({ quota, accessHref, className }: QuotaPanelProps) {
  const { t } = useTranslation();
  const { domain, tier, storage, memory, streams, consumers, factor, infoAt } = quota;
  const missing = streams.limit === null ? 'limits' : tier === null ? null : 'tiers';
  const why = missing === null ? '' : t(`accounts:why.${missing}`);
  const scope = [
    ...(tier === null ? [] : [t('accounts:tier', { tier: literal(tier) })]),
    ...(domain === '' ? [] : [t('accounts:domain', { domain: literal(domain) })]),
  ];
  return (
    <Panel
      title={joinFacts([t('accounts:jetStreamLimits'), ...scope])}
      right={infoAt === null && accessHref !== null && <a href={accessHref}>{t('accounts:giveAccess')}</a>}
      className={className}
    >
      <KeyValues
        items={[
          {
            label: t('accounts:column.storage'),
            value: <Usage gauge={storage} unit="bytes" reserved={reservedGauge(quota, 'storage')} />,
          },
          {
            label: t('accounts:column.memory'),
            value: <Usage gauge={memory} unit="bytes" reserved={reservedGauge(quota, 'memory')} />,
          },
          { label: t('accounts:column.streams'), value: <Usage gauge={streams} /> },
          {
            label: t('accounts:column.consumers'),
            value: <Usage gauge={consumers} note={t('accounts:busiestStream')} />,
          },
        ]}
      />
      <Note
        sentences={[
          factor > 1 ? t('accounts:note.factor', { factor }) : t('accounts:note.replicas'),
          infoAt === null ? why : t('accounts:note.infoAt', { time: formatClock(infoAt) }),
        ]}
      />
    </Panel>
  );
}

/** Connections against their limits, and what the servers have counted for the account. */
export function TrafficPanel({
  account,
  className,
}: {
  readonly account: AccountUsage;
  readonly className: string | undefined;
}) {
  const { t } = useTranslation();
  const { traffic } = account;
  const volume = (messages: Count | undefined, bytes: Count | undefined) => (
    <>
      <Figure value={messages ?? null} /> <span className="text-text-3">·</span>{' '}
      <Figure value={bytes ?? null} unit="bytes" />
    </>
  );
  return (
    <Panel title={t('accounts:connectionsAndTraffic')} className={className}>
      <KeyValues
        items={[
          { label: t('accounts:column.connections'), value: <Usage gauge={connectionGauge(account)} /> },
          { label: t('accounts:column.leafNodes'), value: <Usage gauge={leafNodeGauge(account)} /> },
          { label: t('accounts:subscriptions'), value: <Figure value={traffic?.subscriptions ?? null} /> },
          { label: t('accounts:slowConsumers'), value: <Figure value={traffic?.slowConsumers ?? null} /> },
          { label: t('accounts:messagesIn'), value: volume(traffic?.inMessages, traffic?.inBytes) },
          { label: t('accounts:messagesOut'), value: volume(traffic?.outMessages, traffic?.outBytes) },
        ]}
      />
      <Note
        sentences={[
          t('accounts:note.traffic'),
          t('accounts:note.subscriptions'),
          account.maxConnections === null ? t('accounts:why.connections') : '',
        ]}
      />
    </Panel>
  );
}

function Note({ sentences }: { readonly sentences: readonly string[] }) {
  return <p className="type-small mt-auto pt-3 text-text-3">{joinSentences(sentences)}</p>;
}

function Usage({
  gauge,
  unit = 'count',
  note,
  reserved,
}: {
  readonly gauge: Gauge;
  readonly unit?: Unit;
  readonly note?: string | undefined;
  readonly reserved?: Gauge;
}) {
  const { t } = useTranslation();
  const share = shareOf(gauge);
  return (
    <div className="flex flex-col gap-1">
      <p className="flex justify-between gap-3">
        <span>
          <span className={inkOf(gauge)}>
            <Figure value={gauge.used} unit={unit} />
          </span>{' '}
          <span className="text-text-3">
            {joinFacts([limitText(t, gauge, unit), ...(note === undefined ? [] : [note])])}
          </span>
          {reserved?.used != null && reserved.used > 0 && (
            <>
              <span className="text-text-3"> · </span>
              <span className={fullnessOf(shareOf(reserved)) === null ? 'text-text-3' : 'text-warn-ink'}>
                {t('accounts:reserved', { bytes: formatBytes(reserved.used) })}
              </span>
            </>
          )}
        </span>
        {share !== null && <span className={inkOf(gauge) ?? 'text-text-2'}>{formatShare(share)}</span>}
      </p>
      <GaugeBar gauge={gauge} reserved={reserved} />
    </div>
  );
}
