import { useState, type SubmitEvent } from 'react';
import type { ConnectProblem } from '#domain/session/access/errors.ts';
import type { StreamingAddress } from '#domain/session/installation/streaming-address.ts';
import { confirmLeaving, useStreamingCalls } from '#state/cluster/use-streaming.ts';
import type { StreamingSystems } from '#state/stored/streaming-systems.ts';
import { Button } from '#ui/button.tsx';
import { Select, TextArea, TextField } from '#ui/field.tsx';
import { Segmented } from '#ui/segmented.tsx';
import { useTranslation } from '#ui/translate.ts';
import { checkUrls } from '#widgets/credentials/check-urls.ts';
import {
  credentialKinds,
  credentialsOf,
  emptyCredentialFields,
  extractUrlCredentials,
} from '#widgets/credentials/credential-fields.ts';
import { CredentialInputs } from '#widgets/credentials/credential-inputs.tsx';
import { checkMonitors, isClusterIdInput, rememberAddress } from './address-input.ts';
import { ConnectionProblem } from './connection-problem.tsx';
import { FoundSystems } from './found-systems.tsx';
import { nameText } from './names.ts';
import { useSuggestions } from './use-suggestions.ts';

interface AddressFormProps {
  readonly systems: StreamingSystems;
  /** The connected system whose address is changed. */
  readonly replaced?: StreamingAddress | undefined;
  /** The name of the suggestion to start with. */
  readonly wanted?: string;
  readonly onConnected: (name: string) => void;
}

function fieldsOf(address: StreamingAddress | undefined) {
  return {
    name: address?.name ?? '',
    clusterId: address?.clusterId ?? '',
    urls: address?.urls.join('\n') ?? '',
    monitors: address?.monitors.join('\n') ?? '',
    inboxPrefix: '',
  };
}

/** Asks for a system's address and credentials. Only the address is stored. */
export function AddressForm({ systems, replaced, wanted, onConnected }: AddressFormProps) {
  const { t } = useTranslation();
  const { connect } = useStreamingCalls();
  const suggestions = useSuggestions(systems);
  const [fields, setFields] = useState(() =>
    fieldsOf(replaced ?? suggestions.find(({ name }) => name === wanted) ?? suggestions[0]),
  );
  const [login, setLogin] = useState(emptyCredentialFields);
  const [isTried, setTried] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<ConnectProblem | null>(null);
  const field = (name: keyof typeof fields) => ({
    mono: true,
    value: fields[name],
    onChange: (event: { readonly target: { readonly value: string } }) =>
      setFields({ ...fields, [name]: event.target.value }),
  });
  const { urls, fault, plain } = checkUrls(fields.urls, location.protocol === 'https:');
  const monitors = checkMonitors(fields.monitors);
  const clusterId = fields.clusterId.trim();
  const name = fields.name.trim() || clusterId || (URL.parse(urls[0] ?? '')?.host ?? '');
  const isTaken = !isBusy && name !== replaced?.name && systems.connected.includes(name);
  const errors = {
    urls: fault && t(`connect:url.${fault.kind}`, { url: fault.url }),
    monitors: monitors.fault && t(`streaming:form.fault.${monitors.fault.kind}`, { url: monitors.fault.url }),
    clusterId: isClusterIdInput(clusterId) ? null : t('streaming:form.fault.clusterId'),
    name: isTaken ? t('streaming:form.fault.taken', { name: nameText(name) }) : null,
  };
  const shown = (error: string | null) => (isTried && error !== null ? error : undefined);
  const credentials = credentialsOf(login);

  const submit = async (event: SubmitEvent) => {
    event.preventDefault();
    setTried(true);
    if (credentials === null || isBusy || Object.values(errors).some((error) => error !== null)) return;
    if (!(await confirmLeaving(name))) return;
    setBusy(true);
    setProblem(null);
    const address = { name, clusterId: clusterId || null, urls, monitors: monitors.origins };
    const failure = await connect({ ...address, credentials, inboxPrefix: fields.inboxPrefix.trim() || null });
    setBusy(false);
    setProblem(failure);
    if (failure !== null) return;
    rememberAddress(address);
    onConnected(name);
  };

  return (
    <form noValidate onSubmit={(event) => void submit(event)} className="flex flex-col gap-4">
      {replaced === undefined && <FoundSystems found={systems.found} />}
      {replaced === undefined && suggestions.length > 1 && (
        <Segmented
          label={t('streaming:form.known')}
          current={fields.name}
          options={suggestions.map((one) => ({ id: one.name, label: nameText(one.name) }))}
          onChoose={(id) => setFields(fieldsOf(suggestions.find((one) => one.name === id)))}
        />
      )}
      <TextArea
        {...field('urls')}
        label={t('streaming:form.urls')}
        hint={plain ? t('connect:url.plain') : t('streaming:form.urlsHint')}
        error={shown(errors.urls)}
        inputMode="url"
        onChange={(event) => {
          const { addresses, login: found } = extractUrlCredentials(event.target.value);
          setFields({ ...fields, urls: addresses });
          setLogin({ ...login, ...found });
        }}
      />
      <TextArea
        {...field('monitors')}
        label={t('streaming:form.monitors')}
        hint={t('streaming:form.monitorsHint')}
        error={shown(errors.monitors)}
        inputMode="url"
      />
      <div className="grid grid-cols-2 gap-3">
        <TextField
          {...field('clusterId')}
          label={t('streaming:form.clusterId')}
          hint={t('streaming:form.clusterIdHint')}
          error={shown(errors.clusterId)}
        />
        <TextField
          {...field('name')}
          label={t('streaming:form.name')}
          hint={replaced === undefined ? t('streaming:form.nameHint') : undefined}
          error={shown(errors.name)}
          disabled={replaced !== undefined}
        />
      </div>
      <Select
        label={t('connect:kind')}
        hint={t('streaming:form.userHint')}
        value={login.kind}
        options={credentialKinds.map((kind) => ({ value: kind, label: t(`connect:kinds.${kind}`) }))}
        onValue={(kind) => setLogin({ ...login, kind })}
      />
      {login.kind !== 'anonymous' && (
        <CredentialInputs fields={login} onChange={(change) => setLogin({ ...login, ...change })} />
      )}
      <details>
        <summary className="text-text-2">{t('connect:advanced')}</summary>
        <div className="pt-3">
          <TextField {...field('inboxPrefix')} label={t('connect:inboxPrefix')} hint={t('connect:inboxPrefixHint')} />
        </div>
      </details>
      {problem !== null && <ConnectionProblem problem={problem} />}
      <div className="flex flex-wrap items-center gap-3">
        <Button
          type="submit"
          look="primary"
          refused={isBusy ? t('connect:connecting') : credentials === null ? t('connect:required') : undefined}
        >
          {isBusy ? t('connect:connecting') : t('connect:connect')}
        </Button>
        <p className="type-small min-w-0 flex-1 text-text-3">{t('streaming:form.memory')}</p>
      </div>
    </form>
  );
}
