import { useMemo } from 'react';
import type { StreamConfigResult } from '#domain/account/queries.ts';
import { accountId, domainName, streamKey, streamName } from '#domain/base/ids.ts';
import { streamConfig, streamFields } from '#domain/config/stream/fields.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import type { DraftKeys } from '#state/stored/saved-drafts.ts';
import { literal } from '#text/literal.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { createSearch } from '#flows/wizard/search.ts';
import { useNewForm } from '#flows/wizard/use-new-form.ts';
import { usePlaceSearch } from '#flows/wizard/use-place-search.ts';
import { WithDraftKeys } from '#flows/wizard/with-draft-keys.tsx';
import { WithInitialData } from '#flows/wizard/with-initial-data.tsx';
import { InAccount, type AccountStart } from './in-account.tsx';
import { StreamStart } from './stream-start.tsx';
import { StreamWizard } from './stream-wizard.tsx';

/** Creates a stream: `/c/$cluster/create/stream?account=…&step=…`. With `from`, duplicates that stream. */
export function CreateStream() {
  const { t } = useTranslation();
  const [{ account, domain, from, fromAccount, fromDomain }, set] = usePlaceSearch(createSearch);
  const title = t('wizard:stream.create');
  const place = [domain, account].join('\n');
  const origin = streamKey(domainName(fromDomain), accountId(fromAccount), streamName(from));
  const form = (start: AccountStart, original: StreamConfigResult | null) => (
    <WithDraftKeys
      what={original === null ? 'stream' : 'copy'}
      place={original === null ? place : `${place}\n${origin}`}
      title={title}
    >
      {(keys) => <NewStreamWizard start={start} original={original} keys={keys} />}
    </WithDraftKeys>
  );
  return (
    <InAccount key={origin} title={title} account={account} domain={domain} onChoose={set}>
      {(start) =>
        from === '' ? (
          form(start, null)
        ) : (
          <WithInitialData ask="streamConfig" args={{ stream: origin }} account={accountId(fromAccount)} title={title}>
            {(original) => form(start, original)}
          </WithInitialData>
        )
      }
    </InAccount>
  );
}

interface NewStreamWizardProps {
  readonly start: AccountStart;
  /** The stream that is duplicated, with everything but its name. */
  readonly original: StreamConfigResult | null;
  readonly keys: DraftKeys;
}

function NewStreamWizard({ start: { known, replicas, handed, choice }, original, keys }: NewStreamWizardProps) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [search, set] = usePlaceSearch(createSearch);
  const beginning = useMemo(
    () =>
      original === null
        ? { config: streamConfig({ replicas }), unknown: [] }
        : { config: { ...original.config, name: '' }, unknown: original.unknown },
    [original, replicas],
  );
  const wizard = useNewForm(streamFields, beginning, keys, handed);
  const account = accountId(search.account);
  const domain = domainName(search.domain);
  if (cluster === null) return null;
  const name = cluster.accounts.find(({ id }) => id === account)?.name ?? account;
  const accountText = fullName(name);
  return (
    <StreamWizard
      title={t('wizard:stream.create')}
      lead={
        domain === ''
          ? t('wizard:stream.lead', { account: accountText })
          : t('wizard:stream.leadDomain', { account: accountText, domain: literal(domain) })
      }
      account={account}
      domain={domain}
      wizard={wizard}
      known={known}
      place={choice(wizard.handOver)}
      step={search.step}
      hrefOf={(step) => paths.createStream(cluster.key, { ...search, step })}
      onStep={(step) => set({ step })}
      start={
        <StreamStart
          account={account}
          domain={domain}
          replicas={replicas}
          name={wizard.config.name}
          subjects={wizard.config.subjects}
          onStart={(next) => {
            wizard.replace(next);
            set({ step: 'essentials' });
          }}
        />
      }
      commandOf={(config) => ({ kind: 'streamCreate', account, domain, config })}
      streamHref={(config) => paths.stream(cluster.key, { domain, account, name: streamName(config.name) })}
    />
  );
}
