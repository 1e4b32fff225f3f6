import { clsx } from 'clsx';
import { useState, type ReactNode } from 'react';
import type { ConsumerName, StreamKey } from '#domain/base/ids.ts';
import type { MessageBalance } from '#domain/cluster/balance/balance.ts';
import type { Bounds } from '#domain/cluster/balance/bounds.ts';
import { keyOfHeld, type Loss } from '#domain/cluster/losses/loss.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useRow, useRows } from '#state/engine/use-topic.ts';
import { formatMoment, joinSentences } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { balanceHeadline, boundsText, type BalanceTrouble } from './balance-text.ts';

interface BalancePanelProps {
  readonly stream: StreamKey;
  readonly consumer?: ConsumerName;
  /** `false`: the figures are the last ones of a leader that no longer reports. */
  readonly isReported?: boolean;
}

/** Where the messages of a stream, or of one of its consumers, have gone. */
export function BalancePanel({ isReported = true, ...filter }: BalancePanelProps) {
  const { t } = useTranslation();
  const balance = useRow('balances', filter);
  const losses = useRows('losses').rows.filter(({ held }) => keyOfHeld(held) === filter.stream);
  return (
    <Panel
      title={t('balance:title')}
      right={
        balance && (
          <span className="text-text-3">
            <Age at={balance.asOf} ago />
          </span>
        )
      }
    >
      {balance === null ? (
        <p className="text-text-2">{t('balance:unknown')}</p>
      ) : (
        <Balance balance={balance} isReported={isReported} losses={losses} />
      )}
    </Panel>
  );
}

interface BalanceProps {
  readonly balance: MessageBalance;
  readonly isReported: boolean;
  readonly losses: readonly Loss[];
}

function Balance({ balance, isReported, losses }: BalanceProps) {
  const { t } = useTranslation();
  const isStale = useStaleness() !== null;
  const { tone, text } = balanceHeadline(t, balance, isReported, losses);
  // Trouble unfolds the figures. They stay when it ends, because someone may be reading them.
  const hasTrouble = tone === 'warn' || tone === 'crit';
  const [hadTrouble, setHadTrouble] = useState(hasTrouble);
  const [isOpen, setOpen] = useState(hasTrouble);
  if (hasTrouble !== hadTrouble) {
    setHadTrouble(hasTrouble);
    if (hasTrouble) setOpen(true);
  }
  const stream = balance.kind === 'stream' ? balance : null;
  const sum = (bounds: Bounds) => (stream?.isPartial === true ? { ...bounds, most: Infinity } : bounds);
  return (
    <details data-testid="balance" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="cursor-pointer font-medium">
        <Mark tone={isStale ? 'unknown' : tone} className="mr-2" />
        {text}
      </summary>
      <div className="my-3 grid items-start gap-x-8 gap-y-3 @2xl:grid-cols-2">
        <Column title={t('balance:since', { time: formatMoment(balance.since) })}>
          <Line name="accepted">{boundsText(t, balance.accepted)}</Line>
          {(['delivered', 'acknowledged'] as const).map((name) => (
            <Line key={name} name={name}>
              {boundsText(t, sum(balance[name]))}
            </Line>
          ))}
          <TroubleLine name="failed" bounds={sum(balance.failed)} />
          <TroubleLine name="removedUnread" bounds={sum(balance.removedUnread)} />
          {stream?.notCopied && <TroubleLine name="notCopied" bounds={stream.notCopied} />}
          {stream?.skipped && <TroubleLine name="skipped" bounds={stream.skipped} />}
          {stream?.discarded && <TroubleLine name="discarded" bounds={stream.discarded} />}
        </Column>
        <Column title={t('balance:latest')}>
          <Line name="waiting">{boundsText(t, sum(balance.waiting))}</Line>
          <Line name="outstanding">{boundsText(t, sum(balance.outstanding))}</Line>
          <TroubleLine name="unheld" bounds={sum(balance.unheld)} />
          {stream?.unreachable && <TroubleLine name="unreachable" bounds={stream.unreachable} />}
          {stream && <Line name="writes">{t(`balance:writes.${stream.writes}`)}</Line>}
        </Column>
      </div>
      <p className="text-text-3">
        {joinSentences([
          stream === null ? '' : t(stream.isPartial ? 'balance:partialSums' : 'balance:sums'),
          t('balance:ranges'),
        ])}
      </p>
    </details>
  );
}

function Column({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  return (
    <div>
      <h3 className="type-label pb-1 text-text-3">{title}</h3>
      <dl>{children}</dl>
    </div>
  );
}

interface BalanceLineProps {
  readonly name: BalanceTrouble | 'accepted' | 'delivered' | 'acknowledged' | 'waiting' | 'outstanding' | 'writes';
  readonly isFound?: boolean;
  readonly children: ReactNode;
}

function Line({ name, isFound = false, children }: BalanceLineProps) {
  const { t } = useTranslation();
  return (
    <div className={clsx('flex justify-between gap-4 border-t border-line py-1', isFound && 'font-medium')}>
      <dt className={isFound ? undefined : 'text-text-2'}>{t(`balance:line.${name}`)}</dt>
      <dd data-testid={`balance-${name}`} className={clsx('text-right tabular-nums', isFound && 'text-warn-ink')}>
        {children}
      </dd>
    </div>
  );
}

/** "At most 900" would read like a loss, where there is only no proof of none. */
function TroubleLine({ name, bounds }: { readonly name: BalanceTrouble; readonly bounds: Bounds }) {
  const { t } = useTranslation();
  const { least, most } = bounds;
  return (
    <Line name={name} isFound={least > 0}>
      {least === 0 && most > 0 && most < Infinity ? (
        <span title={t('balance:notRuledOut', { most })}>{t('balance:noneFound')}</span>
      ) : (
        boundsText(t, bounds)
      )}
    </Line>
  );
}
