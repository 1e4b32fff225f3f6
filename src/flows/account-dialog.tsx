import { useId, useState, type SubmitEvent } from 'react';
import type { AccountId } from '../domain/base/ids';
import type { OpError } from '../domain/session/access/errors';
import { useAccountCalls } from '../state/account/use-access';
import { useEngine } from '../state/engine/engine-context';
import { literal } from '../text/literal';
import { fullName } from '../text/name-label';
import { Button } from '../ui/button';
import { Dialog } from '../ui/dialog';
import { Select, TextArea, TextField } from '../ui/field';
import { Notice } from '../ui/notice';
import { useTranslation, type Translate } from '../ui/translate';
import {
  credentialKinds,
  credentialsOf,
  emptyCredentialFields,
  extractUrlCredentials,
} from '../widgets/credentials/credential-fields';
import { CredentialInputs } from '../widgets/credentials/credential-inputs';
import { describeServiceRefusal } from '../widgets/service-refusal';

export interface AccountDialogProps {
  readonly account: AccountId;
  readonly name: string;
  readonly onClose: () => void;
}

/**
 * Asks for an account's credentials. The input is discarded with the dialog; the engine keeps the credentials in memory
 * until the session ends.
 */
export function AccountDialog({ account, name, onClose }: AccountDialogProps) {
  const { t } = useTranslation();
  const form = useId();
  // The service connects only to the servers that it was started for.
  const hasUrls = useEngine().home === 'worker';
  const { connect } = useAccountCalls();
  const [signInFields, setSignInFields] = useState(emptyCredentialFields);
  const [urls, setUrls] = useState('');
  const [inboxPrefix, setInboxPrefix] = useState('');
  const [busy, setBusy] = useState(false);
  const [problem, setProblem] = useState<OpError | null>(null);
  const credentials = credentialsOf(signInFields);
  const refused = busy ? t('connect:connecting') : credentials === null ? t('connect:required') : undefined;

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    if (credentials === null || busy) return;
    setBusy(true);
    setProblem(null);
    const prefix = inboxPrefix.trim();
    const answer = await connect({
      account,
      urls: urls.split(/\s+/).filter(Boolean),
      credentials,
      inboxPrefix: prefix === '' ? null : prefix,
    });
    setBusy(false);
    if (answer.ok) onClose();
    // `aborted`: the user chose not to interrupt the tasks on the existing connection.
    else if (answer.error.code !== 'aborted') setProblem(answer.error);
  };

  return (
    <Dialog
      place="drawer"
      title={t('access:addTitle', { name: fullName(name) })}
      closeLabel={t('actions:close')}
      onClose={onClose}
      holdsText
      actions={
        <>
          <Button onClick={onClose}>{t('actions:cancel')}</Button>
          <Button type="submit" form={form} look="primary" refused={refused}>
            {t('connect:connect')}
          </Button>
        </>
      }
    >
      <form id={form} noValidate onSubmit={(event) => void submit(event)} className="flex flex-col gap-4">
        {problem !== null && <Notice tone="crit" announce title={describeConnectError(t, problem)} />}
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
        <p className="type-small text-text-3">{t('access:memory')}</p>
      </form>
    </Dialog>
  );
}

function describeConnectError(t: Translate, error: OpError): string {
  switch (error.code) {
    case 'connect': {
      const { code, cause = code, url } = error.problem;
      return t(`problems:connect.${cause}.title`, { url: literal(url ?? '') });
    }
    case 'wrongAccount':
      return error.account === null
        ? t('access:problem.accountUnknown')
        : t('access:problem.wrongAccount', { account: literal(error.account) });
    case 'engineLost':
    case 'aborted':
    case 'notAvailable':
    case 'forbidden':
    case 'malformed':
    case 'tooMany':
    case 'refused':
    case 'bug':
      return describeServiceRefusal(t, error) ?? t('access:problem.lost');
  }
}
