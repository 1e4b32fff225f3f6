import type { ReactNode } from 'react';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useConnect } from '#state/sign-in/use-connect.ts';
import { Button } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import type { DemoCluster } from './demo.tsx';
import { connectRequest, signInToAccounts, type DemoRole } from './demo-request.ts';

export interface DemoOfferProps {
  readonly cluster: DemoCluster;
  readonly offersAdmin: boolean;
  readonly onRole: (role: DemoRole) => void;
  /** Shown after a failed sign-in, because the panel can start servers that it has killed. */
  readonly panelButton: ReactNode;
}

/** One-click sign-in to the demo cluster that was started with this page. */
export function DemoOffer({ cluster, offersAdmin, onRole, panelButton }: DemoOfferProps) {
  const { t } = useTranslation();
  const { attempt, connect } = useConnect();
  const engine = useEngine();
  const open = async (role: DemoRole) => {
    onRole(role);
    const outcome = await connect(connectRequest(cluster, role));
    if (outcome.kind === 'connected') await signInToAccounts(engine, cluster, role);
  };
  const refused = attempt.kind === 'connecting' ? { refused: t('connect:connecting') } : {};
  return (
    <Panel
      title={t('connect:demo.title', { name: cluster.name })}
      right={attempt.kind === 'failed' ? panelButton : undefined}
    >
      <p className="text-text-2">{t('connect:demo.body')}</p>
      <div className="mt-3 flex flex-wrap gap-2">
        {offersAdmin && (
          <Button look="primary" {...refused} onClick={() => void open('admin')}>
            {t('connect:demo.asAdmin')}
          </Button>
        )}
        {cluster.logins.observer !== undefined && (
          <Button look={offersAdmin ? 'normal' : 'primary'} {...refused} onClick={() => void open('observer')}>
            {t('connect:demo.asObserver')}
          </Button>
        )}
      </div>
      {attempt.kind === 'failed' && (
        <p role="alert" className="mt-3 text-crit-ink">
          {t(`problems:connect.${attempt.problem.code}.title`, { url: attempt.problem.url ?? '' })}
        </p>
      )}
    </Panel>
  );
}

export function DemoFailed({ reason }: { readonly reason: string }) {
  const { t } = useTranslation();
  return <Notice tone="warn" title={t('connect:demo.failed', { reason })} />;
}
