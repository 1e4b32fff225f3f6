import type { ReactNode } from 'react';
import type { AuditTarget } from '../../domain/session/installation/audit-target';
import { useTranslation } from '../../ui/translate';
import { ConnectForm } from './connect-form';
import type { KnownServer } from './known-urls';

export interface ConnectPageProps {
  /** The product's logo and name. */
  readonly mark: ReactNode;
  readonly servers: readonly KnownServer[];
  /** The prefix pattern of account imports, from the installation's settings. */
  readonly accountPrefix: string;
  readonly audit?: AuditTarget | null;
  /** Changes are disabled because the page was served over plain HTTP. */
  readonly readOnly?: boolean;
  /** Shown above the form for a demo cluster that was started with the page. */
  readonly offer: ReactNode;
  /** Controls at the right end of the row with the product mark, such as the language switch. */
  readonly settings?: ReactNode;
}

/** Asks for the servers and credentials. On failure, explains the cause and the fix. */
export function ConnectPage({
  mark,
  servers,
  accountPrefix,
  audit = null,
  readOnly = false,
  offer,
  settings,
}: ConnectPageProps) {
  const { t } = useTranslation();
  const hasOffer = offer !== null;
  return (
    <div className="min-h-dvh overflow-y-auto">
      <main className="mx-auto flex max-w-2xl flex-col gap-6 px-4 py-8 sm:py-16">
        <header className="flex flex-col gap-1">
          <div className="flex items-center justify-between gap-3">
            {mark}
            {settings}
          </div>
          <h1 className="type-title">{t('connect:title')}</h1>
          <p className="text-text-2">{t('connect:lead')}</p>
        </header>
        {offer}
        <section className="flex flex-col gap-4" aria-label={hasOffer ? t('connect:demo.own') : t('connect:title')}>
          {hasOffer && <h2 className="type-label text-text-3">{t('connect:demo.own')}</h2>}
          <ConnectForm servers={servers} accountPrefix={accountPrefix} audit={audit} readOnly={readOnly} />
        </section>
      </main>
    </div>
  );
}
