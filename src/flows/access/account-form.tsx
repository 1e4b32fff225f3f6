import { useEffect, useRef, useState, type SubmitEvent } from 'react';
import type { AccountSignIn } from '#domain/session/access/identity.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Select, TextArea, TextField } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import {
  credentialKinds,
  credentialsOf,
  emptyCredentialFields,
  extractUrlCredentials,
} from '#widgets/credentials/credential-fields.ts';
import { CredentialInputs } from '#widgets/credentials/credential-inputs.tsx';

export type EnteredSignIn = Omit<AccountSignIn, 'account'>;

interface AccountFormProps {
  readonly name: string;
  readonly isBusy: boolean;
  /** Why the last attempt failed. */
  readonly problem: string | null;
  readonly onSubmit: (entered: EnteredSignIn) => void;
  readonly onCancel: () => void;
}

/** Asks for an account's credentials. The input is discarded with the form. */
export function AccountForm({ name, isBusy, problem, onSubmit, onCancel }: AccountFormProps) {
  const { t } = useTranslation();
  const form = useRef<HTMLFormElement>(null);
  // It takes the place of the button that had the focus.
  useEffect(() => {
    form.current?.scrollIntoView({ block: 'nearest' });
    form.current?.querySelector('input')?.focus();
  }, []);
  // The service connects only to the servers that it was started for.
  const hasUrls = useEngine().home === 'worker';
  const [signInFields, setSignInFields] = useState(emptyCredentialFields);
  const [urls, setUrls] = useState('');
  const [inboxPrefix, setInboxPrefix] = useState('');
  const credentials = credentialsOf(signInFields);
  const refused = isBusy ? t('connect:connecting') : credentials === null ? t('connect:required') : undefined;

  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    if (credentials === null || isBusy) return;
    const prefix = inboxPrefix.trim();
    onSubmit({
      urls: urls.split(/\s+/).filter(Boolean),
      credentials,
      inboxPrefix: prefix === '' ? null : prefix,
    });
  };

  const title = t('access:addTitle', { name: fullName(name) });
  return (
    <form
      ref={form}
      noValidate
      aria-label={title}
      onSubmit={submit}
      className="flex w-full scroll-mb-16 max-w-xl flex-col gap-3 rounded-panel border border-line bg-panel p-3 text-text"
    >
      <p className="type-strong wrap-anywhere">{title}</p>
      {problem !== null && <Notice tone="crit" announce title={problem} />}
      <p className="text-text-2">{t('access:addLead')}</p>
      <Select
        label={t('connect:kind')}
        value={signInFields.kind}
        options={credentialKinds.map((kind) => ({ value: kind, label: t(`connect:kinds.${kind}`) }))}
        onValue={(kind) => setSignInFields({ ...signInFields, kind })}
      />
      {signInFields.kind === 'anonymous' ? (
        <p className="text-text-2">{t('access:anonymousHint')}</p>
      ) : (
        <CredentialInputs
          fields={signInFields}
          onChange={(change) => setSignInFields({ ...signInFields, ...change })}
        />
      )}
      <details>
        <summary className="text-text-2">{t('connect:advanced')}</summary>
        <div className="flex flex-col gap-4 pt-3">
          {hasUrls && (
            <TextArea
              label={t('connect:urls')}
              hint={t('access:urlsHint')}
              mono
              rows={2}
              inputMode="url"
              value={urls}
              onChange={(event) => {
                const { addresses, login: found } = extractUrlCredentials(event.target.value);
                setUrls(addresses);
                setSignInFields({ ...signInFields, ...found });
              }}
            />
          )}
          <TextField
            label={t('connect:inboxPrefix')}
            hint={t('access:inboxPrefixHint')}
            mono
            value={inboxPrefix}
            onChange={(event) => setInboxPrefix(event.target.value)}
          />
        </div>
      </details>
      <p className="type-small text-text-3">
        {t(signInFields.kind === 'anonymous' ? 'access:anonymousLasts' : 'access:memory')}
      </p>
      <div className="flex flex-wrap justify-end gap-2">
        <Button onClick={onCancel}>{t('access:cancel')}</Button>
        <Button type="submit" look="primary" refused={refused}>
          {t('connect:connect')}
        </Button>
      </div>
    </form>
  );
}
