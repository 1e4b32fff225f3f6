import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import { consumerFields, isPush } from '#domain/config/consumer/fields.ts';
import { defaults } from '#domain/config/schema/config.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { DraftKeys } from '#state/stored/saved-drafts.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { createStep } from '#flows/wizard/search.ts';
import { useNewForm } from '#flows/wizard/use-new-form.ts';
import { WithDraftKeys } from '#flows/wizard/with-draft-keys.tsx';
import { WithInitialData } from '#flows/wizard/with-initial-data.tsx';
import type { InitialConfig } from '#flows/wizard/wizard-form.ts';
import { ConsumerStart } from './consumer-start.tsx';
import { ConsumerWizard } from './consumer-wizard.tsx';

/**
 * Explicit acks are what most clients want. If the field is omitted the server uses `none`, whatever a client library
 * calls its default.
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/consumer.go#L335
 */
const empty: InitialConfig<typeof consumerFields> = {
  config: { ...defaults(consumerFields), ackPolicy: 'explicit' },
  unknown: [],
};

/** Creates a consumer: `/c/$cluster/streams/$account/$stream/create/consumer`. */
export function CreateConsumer({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const { account } = streamPlace(stream);
  const title = t('wizard:consumer.create');
  return (
    <WithInitialData key={stream} ask="streamConfig" args={{ stream }} account={account} title={title}>
      {({ config }) => (
        <WithDraftKeys what="consumer" place={stream} title={title}>
          {(keys) => <Create stream={stream} streamConfig={config} keys={keys} title={title} />}
        </WithDraftKeys>
      )}
    </WithInitialData>
  );
}

interface CreateProps {
  readonly stream: StreamKey;
  readonly streamConfig: StreamConfig;
  readonly keys: DraftKeys;
  readonly title: string;
}

function Create({ stream, streamConfig, keys, title }: CreateProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [{ step }, set] = usePageSearch(createStep);
  const wizard = useNewForm(consumerFields, empty, keys);
  const place = streamPlace(stream);
  return (
    <ConsumerWizard
      title={title}
      lead={t(isPush(wizard.config) ? 'wizard:consumer.push' : 'wizard:consumer.pull', {
        stream: fullName(place.name),
      })}
      stream={stream}
      streamConfig={streamConfig}
      wizard={wizard}
      edited={null}
      step={step}
      hrefOf={(next) => paths.createConsumer(cluster, place, { step: next })}
      onStep={(next) => set({ step: next })}
      start={
        <ConsumerStart
          typed={wizard.config}
          onStart={(next) => {
            wizard.replace(next);
            set({ step: 'essentials' });
          }}
        />
      }
      commandOf={(config) => ({ kind: 'consumerCreate', stream, config })}
    />
  );
}
