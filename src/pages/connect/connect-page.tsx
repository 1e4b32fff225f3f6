import type { ReactNode } from 'react';
import type { InstallationSettings } from '../../engine/protocol';
import { useTranslation } from '../../ui/translate';
import { ConnectForm, type ConnectFormProps } from './connect-form';
import { ConnectFrame, type ConnectFrameProps } from './connect-frame';
import type { KnownServer } from './known-urls';

/** The kind of user that a document asks for. */
export type WantedUser = 'system' | 'observer';

export interface ConnectPageProps
  extends Pick<ConnectFrameProps, 'mark' | 'settings'>, Pick<ConnectFormProps, 'keeping'> {
  readonly user?: WantedUser;
  readonly notice?: ReactNode;
  readonly servers: readonly KnownServer[];
  readonly installation: InstallationSettings;
  /** Shown above the form for a demo cluster that was started with the page. */
  readonly offer: ReactNode;
}

/** Asks for the servers and credentials. On failure, explains the cause and the fix. */
export function ConnectPage(props: ConnectPageProps) {
  const { mark, servers, installation, offer, settings, user, notice, keeping } = props;
  const { t } = useTranslation();
  const hasOffer = offer !== null;
  return (
    <ConnectFrame
      mark={mark}
      settings={settings}
      title={t('connect:title')}
      lead={t(user === 'observer' ? 'connect:observerLead' : 'connect:lead')}
    >
      {notice}
      {offer}
      <section className="flex flex-col gap-4" aria-label={hasOffer ? t('connect:demo.own') : t('connect:title')}>
        {hasOffer && <h2 className="type-label text-text-3">{t('connect:demo.own')}</h2>}
        <ConnectForm servers={servers} installation={installation} keeping={keeping} />
      </section>
    </ConnectFrame>
  );
}
