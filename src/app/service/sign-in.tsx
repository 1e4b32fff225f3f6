import { useState, type ReactNode } from 'react';
import { oidcPaths } from '#domain/session/access/sign-in.ts';
import type { AccessDenial } from '#state/sign-in/service-access.ts';
import { useSignInOffer, type SignInOffer } from '#state/sign-in/sign-in-offer.ts';
import { literal } from '#text/literal.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { CodeBlock } from '#ui/code-block.tsx';
import { Notice } from '#ui/notice.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { ServiceSignOut } from './service-sign-out.tsx';
import { SignInForm } from './sign-in-form.tsx';

type PersonDenial = Exclude<AccessDenial, 'revoked'>;

/** Says why this browser is not let in, and offers the ways in that this service has. */
export function SignIn({ denial }: { readonly denial: PersonDenial }) {
  const { t } = useTranslation();
  const offer = useSignInOffer();
  const [chosen, choose] = useState<'password' | 'token' | null>(null);
  const forms = offer.methods.filter((method) => method === 'password' || method === 'token');
  const hasProvider = offer.methods.includes('oidc');
  const method = forms.find((one) => one === chosen) ?? forms[0];
  if (offer.cause === 'proxyEnded')
    return (
      <DenialNotice denial={denial} offer={offer}>
        <Button look="primary" className="self-start" onClick={() => location.reload()}>
          {t('service:signInAgain')}
        </Button>
      </DenialNotice>
    );
  if (offer.methods.length === 0)
    return (
      <DenialNotice denial={denial} offer={offer}>
        <OpenCommand />
      </DenialNotice>
    );
  // A form needs no explanation.
  const isPlain = denial === 'notSignedIn' && offer.cause === null && (method !== undefined || hasProvider);
  return (
    <>
      {!isPlain && <DenialNotice denial={denial} offer={offer} />}
      <div className="flex flex-wrap gap-2 empty:hidden">
        {hasProvider && <ProviderSignIn denial={denial} offer={offer} />}
        {offer.isSuspended && <ServiceSignOut />}
      </div>
      {hasProvider && method !== undefined && (
        <p className="border-t border-line pt-4 text-text-2">{t('service:withoutProvider')}</p>
      )}
      {method !== undefined && forms.length > 1 && (
        <Segmented
          label={t('service:form.method')}
          current={method}
          options={forms.map((id) => ({ id, label: t(`service:form.with.${id}`) }))}
          onChoose={choose}
        />
      )}
      {method !== undefined && <SignInForm key={method} method={method} isPrimary={!hasProvider} />}
      <details className="text-text-2">
        <summary className="type-small cursor-pointer">{t('service:forOwner')}</summary>
        <div className="mt-2 flex flex-col gap-2">
          <OpenCommand />
        </div>
      </details>
    </>
  );
}

function ProviderSignIn({ denial, offer: { cause } }: Omit<DenialNoticeProps, 'children'>) {
  const { t } = useTranslation();
  // The provider's own session would only bring back the same person.
  const isAfresh = denial === 'signedOut' || cause === 'noRole';
  const start = () => {
    const query = new URLSearchParams({ return: location.href, ...(isAfresh && { afresh: '' }) });
    location.assign(`.${oidcPaths.start}?${query.toString()}`);
  };
  return (
    <Button look="primary" onClick={start}>
      {t(cause === 'noRole' ? 'service:asSomeoneElse' : 'service:withProvider')}
    </Button>
  );
}

interface DenialNoticeProps {
  readonly denial: PersonDenial;
  readonly offer: SignInOffer;
  readonly children?: ReactNode;
}

function DenialNotice({ denial, offer: { cause, methods, name, clusters }, children }: DenialNoticeProps) {
  const { t } = useTranslation();
  const reason =
    (clusters.length > 0 ? 'noRoleHere' : cause) ??
    (denial === 'notSignedIn' && methods.includes('proxy') ? 'noIdentity' : denial);
  return (
    <Notice tone={reason === 'signedOut' ? 'ok' : 'warn'} announce title={t(`service:denial.${reason}.title`)}>
      <p className="wrap-anywhere">{t(`service:denial.${reason}.body`, { name: literal(name) })}</p>
      {clusters.length > 0 && (
        <div className="flex flex-wrap gap-2">
          {clusters.map(([id, label]) => (
            <ButtonLink key={id} href={`../${id}/`}>
              {literal(label)}
            </ButtonLink>
          ))}
        </div>
      )}
      {children}
    </Notice>
  );
}

function OpenCommand() {
  const { t } = useTranslation();
  return (
    <>
      <p>{t('service:signIn')}</p>
      <CodeBlock text="conclave open" label={t('service:command')} copy={t('ui:copy')} copied={t('ui:copied')} />
    </>
  );
}
