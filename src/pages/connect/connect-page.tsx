import type { ReactNode } from 'react';
import type { InstallationSettings } from '#contract/features/sign-in.ts';
import { literal, shorten } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { ConnectForm, type ConnectFormProps } from './connect-form.tsx';
import { ConnectFrame, type ConnectFrameProps } from './connect-frame.tsx';
import type { KnownServer } from './known-urls.tsx';

/** The kind of user that a document asks for. */
export type WantedUser = 'system' | 'observer';

export interface ConnectPageProps
  extends Pick<ConnectFrameProps, 'mark' | 'settings'>, Pick<ConnectFormProps, 'keeping'> {
  readonly user?: WantedUser;
  readonly notice?: ReactNode;
  readonly servers: readonly KnownServer[];
  /** The cluster that the page's address names. An address never names servers: credentials would go where a link says. */
  readonly linked?: string | null;
  readonly installation: InstallationSettings;
  /** Shown above the form for a demo cluster that was started with the page. */
  readonly offer: ReactNode;
}

/** Asks for the servers and credentials. On failure, explains the cause and the fix. */
export function ConnectPage(props: ConnectPageProps) {
  const { mark, servers, installation, offer, settings, user, notice, keeping, linked = null } = props;
  const { t } = useTranslation();
  const hasOffer = offer !== null;
  // The form starts with the first.
  const known = servers.toSorted((a, b) => Number(b.name === linked) - Number(a.name === linked));
  return (
    <ConnectFrame
      mark={mark}
      settings={settings}
      title={linked === null ? t('connect:title') : t('connect:linked', { cluster: literal(shorten(linked, 40)) })}
      lead={t(user === 'observer' ? 'connect:observerLead' : 'connect:lead')}
    >
      {notice}
      {offer}
      <section className="flex flex-col gap-4" aria-label={hasOffer ? t('connect:demo.own') : t('connect:title')}>
        {hasOffer && <h2 className="type-label text-text-3">{t('connect:demo.own')}</h2>}
        <ConnectForm servers={known} installation={installation} keeping={keeping} />
      </section>
    </ConnectFrame>
  );
}
