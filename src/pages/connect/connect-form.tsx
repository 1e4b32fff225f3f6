import { useState, type SubmitEvent } from 'react';
import type { ConnectRequest, InstallationSettings } from '#contract/features/sign-in.ts';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useConnect } from '#state/sign-in/use-connect.ts';
import { lastUrls, rememberUrls } from '#state/stored/remembered-urls.ts';
import { Button } from '#ui/button.tsx';
import { Select, TextArea, TextField } from '#ui/field.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { checkUrls } from '#widgets/credentials/check-urls.ts';
import {
  credentialKinds,
  credentialsOf,
  emptyCredentialFields,
  extractUrlCredentials,
} from '#widgets/credentials/credential-fields.ts';
import { CredentialInputs } from '#widgets/credentials/credential-inputs.tsx';
import { KnownUrls, type KnownServer } from './known-urls.tsx';
import { ProblemNotice } from './problem-notice.tsx';

export interface ConnectFormProps {
  readonly servers: readonly KnownServer[];
  readonly installation: InstallationSettings;
  /** For a document that keeps its sign-in. `note` says so. */
  readonly keeping?: { readonly note: string; readonly onSignedIn: (request: ConnectRequest) => void } | undefined;
}

/** The input is kept until sign-in succeeds, then discarded with the form. */
export function ConnectForm({ servers, installation, keeping }: ConnectFormProps) {
  const { t } = useTranslation();
  const { attempt, connect } = useConnect();
  const status = useStatus();
  const [urlText, setUrlText] = useState(() => (servers[0]?.urls ?? lastUrls()).join('\n'));
  const [tried, setTried] = useState<string>();
  const [touched, setTouched] = useState(false);
  const [login, setLogin] = useState(emptyCredentialFields);
  const [inboxPrefix, setInboxPrefix] = useState('');
  const secure = location.protocol === 'https:';
  const check = checkUrls(urlText, secure);
  const credentials = credentialsOf(login);
  const busy = attempt.kind === 'connecting';
  // Do not report an empty URL before the user has typed anything.
  const fault = check.fault !== null && (touched || check.fault.kind !== 'empty') ? check.fault : null;

  // If the session ended by itself, show why until the next attempt.
  const lost = attempt.kind === 'idle' && status?.link === 'closed' ? status.problem : null;
  const problem = attempt.kind === 'failed' ? attempt.problem : lost;

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setTouched(true);
    if (check.fault !== null || credentials === null || busy) return;
    setTried(check.urls[0]);
    const prefix = inboxPrefix.trim();
    const request = { urls: check.urls, credentials, inboxPrefix: prefix === '' ? null : prefix, ...installation };
    const outcome = await connect(request);
    if (outcome.kind === 'connected') {
      rememberUrls(check.urls);
      keeping?.onSignedIn(request);
      if (location.hash.startsWith('#/connect')) location.replace('#/');
    }
  };

  return (
    <form noValidate onSubmit={(event) => void submit(event)} className="flex flex-col gap-4">
      <KnownUrls
        servers={servers}
        onUse={(urls) => {
          setUrlText(urls.join('\n'));
        }}
      />
      <TextArea
        label={t('connect:urls')}
        hint={check.plain ? t('connect:url.plain') : t('connect:urlsHint')}
        error={fault === null ? undefined : t(`connect:url.${fault.kind}`, { url: fault.url })}
        mono
        rows={Math.min(Math.max(urlText.split('\n').length, 2), 5)}
        inputMode="url"
        placeholder={t('connect:urlExample')}
        value={urlText}
        onChange={(event) => {
          const { addresses, login: found } = extractUrlCredentials(event.target.value);
          setUrlText(addresses);
          setLogin({ ...login, ...found });
        }}
        onBlur={() => {
          setTouched(urlText !== '');
        }}
      />
      <Select
        label={t('connect:kind')}
        value={login.kind}
        options={credentialKinds.map((kind) => ({ value: kind, label: t(`connect:kinds.${kind}`) }))}
        onValue={(kind) => {
          setLogin({ ...login, kind });
        }}
      />
      <CredentialInputs
        fields={login}
        onChange={(change) => {
          setLogin({ ...login, ...change });
        }}
      />
      <details>
        <summary className="text-text-2">{t('connect:advanced')}</summary>
        <div className="pt-3">
          <TextField
            label={t('connect:inboxPrefix')}
            hint={t('connect:inboxPrefixHint')}
            mono
            value={inboxPrefix}
            onChange={(event) => {
              setInboxPrefix(event.target.value);
            }}
          />
        </div>
      </details>
      {!window.isSecureContext && (
        <Notice
          tone="warn"
          title={t('connect:plainPage')}
          {...(installation.readOnly === true ? { children: t('connect:plainReadOnly') } : {})}
        />
      )}
      <div className="flex flex-wrap items-center gap-3">
        <Button
          type="submit"
          look="primary"
          {...(busy
            ? { refused: t('connect:connecting') }
            : credentials === null
              ? { refused: t('connect:required') }
              : {})}
        >
          {busy ? t('connect:connecting') : t('connect:connect')}
        </Button>
        <p className="type-small min-w-0 flex-1 text-text-3">{keeping?.note ?? t('connect:memory')}</p>
      </div>
      {/* Below the button, so that nothing moves between two attempts. */}
      {problem !== null && (
        <ProblemNotice
          problem={problem}
          page={{
            origin: location.origin,
            secure,
            inboxPrefix: inboxPrefix.trim() === '' ? null : inboxPrefix.trim(),
            url: tried ?? check.urls[0] ?? '',
            signed: credentials?.kind === 'creds' || credentials?.kind === 'jwt',
          }}
        />
      )}
    </form>
  );
}
