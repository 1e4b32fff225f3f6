import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { isStopped } from '#domain/cluster/balance/copies/copy-balance.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { failoverMarkIn } from '#domain/cluster/model/failover-mark.ts';
import { replacedBy, successorOf } from '#domain/cluster/model/previous-copy.ts';
import { isClosed } from '#domain/base/closed-subject.ts';
import { useCopies } from '#state/cluster/use-copies.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useFlows } from '#state/flows.tsx';
import { useEndAccounts } from '#state/handovers/use-end-names.ts';
import { handoverOf, isConversionCopy, useHandovers } from '#state/handovers/use-handovers.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { describeFailoverLoss, describeWhereabouts, namesOfLeg } from '#widgets/handovers/handover-text.ts';

/** Says what a conversion or a failover is doing with a stream, or has left of it. The stream may not exist meanwhile. */
export function HandoverNotice({ stream: key }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const { HandoverButton, CommandButton } = useFlows();
  const cluster = useClusterKey();
  const accountName = useEndAccounts();
  const handover = handoverOf(useHandovers().handovers, key);
  const config = useStream(key)?.config;
  if (handover !== undefined) {
    const name = fullName(streamPlace(handover.stream).name);
    const needsPerson = handover.state === 'stopped' || handover.state === 'interrupted';
    return (
      <Notice
        tone={needsPerson ? 'warn' : 'busy'}
        title={t(`handovers:${needsPerson ? 'waiting' : 'underWay'}.${handover.kind}`, { name })}
        actions={HandoverButton && <HandoverButton task={handover} label={t('runs:open')} />}
      >
        {describeWhereabouts(t, handover, accountName)}
      </Notice>
    );
  }
  const successor = config ? replacedBy(config) : null;
  if (config && successor !== null) {
    const name = fullName(successor);
    const next = successorOf(key, config);
    const deletion = { command: { kind: 'streamDelete', stream: key }, name: streamPlace(key).name } as const;
    const actions = (
      <>
        {next?.cluster === null && (
          <ButtonLink href={paths.stream(cluster, streamPlace(next.stream))}>
            {t('handovers:openStream', { to: name })}
          </ButtonLink>
        )}
        {CommandButton && <CommandButton {...deletion} label={t('handovers:previous.delete')} />}
      </>
    );
    return (
      <Notice tone="unknown" title={t('handovers:previous.title', { name })} actions={actions}>
        {t('handovers:previous.body', { name })}
      </Notice>
    );
  }
  const mark = failoverMarkIn(config?.other['metadata']);
  if (config && isClosed(config.subjects))
    return (
      <Notice tone="warn" title={t('handovers:closed.title')}>
        {t('handovers:closed.body')}
      </Notice>
    );
  return mark && <TookOver stream={key} origin={mark.origin} />;
}

function TookOver({ stream, origin: key }: { readonly stream: StreamKey; readonly origin: StreamKey }) {
  const { t } = useTranslation();
  const { HandoverButton } = useFlows();
  const origin = useStream(key);
  const names = namesOfLeg({ from: { cluster: null, stream: key }, to: { cluster: null, stream } }, useEndAccounts());
  if (!origin || origin.config?.mirrorOf != null) return null;
  const isBack = origin.group.leadership.kind === 'led' && origin.config !== null;
  const state = isBack ? (isClosed(origin.config.subjects) ? 'closed' : 'open') : 'away';
  return (
    <Notice
      tone={state === 'open' ? 'crit' : 'warn'}
      title={t('handovers:tookOver.title', names)}
      actions={isBack && HandoverButton && <HandoverButton task={{ kind: 'comeBack', stream }} />}
    >
      {t(`handovers:tookOver.${state}`, names)}
    </Notice>
  );
}

/** On a mirror's page: what a failover would leave behind now. */
export function FailoverPanel({ stream: { key } }: { readonly stream: StreamModel }) {
  const { t } = useTranslation();
  const { HandoverButton } = useFlows();
  const link = useCopies({ stream: key }).rows.find(({ stream, kind }) => stream === key && kind === 'mirror');
  const { handovers } = useHandovers();
  if (link === undefined || isConversionCopy(handovers, key)) return null;
  return (
    <Panel title={t('handovers:failover')}>
      <div className="flex flex-wrap items-center justify-between gap-3" data-testid="failover-loss">
        <p className={isStopped(link.state) ? 'text-warn-ink' : undefined}>{describeFailoverLoss(t, link)}</p>
        {HandoverButton && <HandoverButton task={{ kind: 'failOver', stream: key }} />}
      </div>
    </Panel>
  );
}
