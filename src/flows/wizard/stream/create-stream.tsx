import { useMemo } from 'react';
import type { StreamConfigResult } from '../../../domain/account/queries/queries';
import { accountId, domainName, streamKey, streamName } from '../../../domain/base/ids';
import { defaults } from '../../../domain/config/schema/config';
import { streamFields } from '../../../domain/config/stream/fields';
import { paths } from '../../../state/paths';
import type { DraftKeys } from '../../../state/saved-drafts';
import { useCluster, useServers } from '../../../state/use-rows';
import { Page } from '../../../ui/page';
import { Panel } from '../../../ui/panel';
import { useTranslation } from '../../../ui/translate';
import { literal, shorten } from '../../../widgets/literal';
import { createSearch } from '../search';
import { useNewForm } from '../use-new-form';
import { usePlaceSearch } from '../use-place-search';
import { WithDraftKeys } from '../with-draft-keys';
import { WithInitialData } from '../with-initial-data';
import type { InitialConfig } from '../wizard-form';
import { AccountChoice } from './account-choice';
import { StreamStart } from './stream-start';
import { StreamWizard } from './stream-wizard';

type StreamBeginning = InitialConfig<typeof streamFields>;

const empty: StreamBeginning = { config: defaults(streamFields), unknown: [] };

/** Creates a stream: `/c/$cluster/create/stream?account=…&step=…`. With `from`, duplicates that stream. */
export function CreateStream() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [{ account, domain, from, fromAccount, fromDomain }, set] = usePlaceSearch(createSearch);
  if (cluster === null) return null;
  if (account === '')
    return (
      <Page title={t('wizard:stream.create')} lead={t('wizard:chooseAccountBody')}>
        <Panel title={t('wizard:account')}>
          <AccountChoice cluster={cluster} account={account} domain={domain} onChoose={set} />
        </Panel>
      </Page>
    );
  const title = t('wizard:stream.create');
  const place = [domain, account].join('\n');
  if (from === '')
    return (
      <WithDraftKeys what="stream" place={place} title={title}>
        {(keys) => <NewStreamWizard beginning={empty} keys={keys} />}
      </WithDraftKeys>
    );
  const origin = { domain: domainName(fromDomain), account: accountId(fromAccount), name: streamName(from) };
  const key = streamKey(origin.domain, origin.account, origin.name);
  return (
    <WithInitialData
      key={`${place}\n${key}`}
      ask="streamConfig"
      args={{ stream: key }}
      account={origin.account}
      title={title}
    >
      {(detail) => (
        <WithDraftKeys what="copy" place={`${place}\n${key}`} title={title}>
          {(keys) => <DuplicateStreamWizard detail={detail} keys={keys} />}
        </WithDraftKeys>
      )}
    </WithInitialData>
  );
}

interface DuplicateStreamWizardProps {
  readonly detail: StreamConfigResult;
  readonly keys: DraftKeys;
}

/** Starts from another stream's configuration, without its name. */
function DuplicateStreamWizard({ detail, keys }: DuplicateStreamWizardProps) {
  const beginning = useMemo(() => ({ config: { ...detail.config, name: '' }, unknown: detail.unknown }), [detail]);
  return <NewStreamWizard beginning={beginning} keys={keys} />;
}

interface NewStreamWizardProps {
  readonly beginning: StreamBeginning;
  readonly keys: DraftKeys;
}

function NewStreamWizard({ beginning, keys }: NewStreamWizardProps) {
  const { t } = useTranslation();
  const cluster = useCluster();
  const servers = useServers().rows;
  const [search, set] = usePlaceSearch(createSearch);
  const wizard = useNewForm(streamFields, beginning, keys);
  const account = accountId(search.account);
  const domain = domainName(search.domain);
  if (cluster === null) return null;
  const name = cluster.accounts.find(({ id }) => id === account)?.name ?? account;
  const accountText = shorten(literal(name), 40);
  const peerCount = servers.filter((server) => server.domain === domain && server.metaRole !== 'notMember').length;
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
      edited={null}
      step={search.step}
      hrefOf={(step) => paths.createStream(cluster.key, { ...search, step })}
      onStep={(step) => set({ step })}
      start={
        <StreamStart
          account={account}
          domain={domain}
          place={<AccountChoice cluster={cluster} account={account} domain={domain} onChoose={set} />}
          replicas={peerCount >= 3 ? 3 : 1}
          name={wizard.config.name}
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
