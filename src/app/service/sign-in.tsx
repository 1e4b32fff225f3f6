import { useState, type ReactNode } from 'react';
import type { AccessDenial } from '../../state/sign-in/service-access';
import { useSignInOffer, type SignInOffer } from '../../state/sign-in/sign-in-offer';
import { literal } from '../../text/literal';
import { Button } from '../../ui/button';
import { CodeBlock } from '../../ui/code-block';
import { Notice } from '../../ui/notice';
import { Segmented } from '../../ui/segmented';
import { useTranslation } from '../../ui/translate';
import { SignInForm } from './sign-in-form';

type PersonDenial = Exclude<AccessDenial, 'revoked'>;

/** Says why this browser is not let in, and offers the ways in that this service has. */
export function SignIn({ denial }: { readonly denial: PersonDenial }) {
  const { t } = useTranslation();
  const offer = useSignInOffer();
  const [chosen, choose] = useState<'password' | 'token' | null>(null);
  const forms = offer.methods.filter((method) => method !== 'proxy');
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
  const isPlain = denial === 'notSignedIn' && offer.cause === null && method !== undefined;
  return (
    <>
      {!isPlain && <DenialNotice denial={denial} offer={offer} />}
      {method !== undefined && forms.length > 1 && (
        <Segmented
          label={t('service:form.method')}
          current={method}
          options={forms.map((id) => ({ id, label: t(`service:form.with.${id}`) }))}
          onChoose={choose}
        />
      )}
      {method !== undefined && <SignInForm key={method} method={method} />}
      <details className="text-text-2">
        <summary className="type-small cursor-pointer">{t('service:forOwner')}</summary>
        <div className="mt-2 flex flex-col gap-2">
          <OpenCommand />
        </div>
      </details>
    </>
  );
}

interface DenialNoticeProps {
  readonly denial: PersonDenial;
  readonly offer: SignInOffer;
  readonly children?: ReactNode;
}

function DenialNotice({ denial, offer: { cause, methods, name }, children }: DenialNoticeProps) {
  const { t } = useTranslation();
  const reason = cause ?? (denial === 'notSignedIn' && methods.includes('proxy') ? 'noIdentity' : denial);
  return (
    <Notice tone={reason === 'signedOut' ? 'ok' : 'warn'} announce title={t(`service:denial.${reason}.title`)}>
      <p className="wrap-anywhere">{t(`service:denial.${reason}.body`, { name: literal(name) })}</p>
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
