import { useMemo } from 'react';
import type { ConsumerInfoResult } from '#domain/account/consumer.ts';
import { consumerPlace, streamPlace, type ConsumerKey } from '#domain/base/ids.ts';
import { consumerFields } from '#domain/config/consumer/fields.ts';
import { consumerSettings } from '#domain/config/consumer/wire.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { StreamConfig } from '#domain/config/stream/fields.ts';
import type { DraftKeys } from '#state/stored/saved-drafts.ts';
import { useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { Merge } from '#flows/wizard/edit/merge-panels.tsx';
import { OldDraft } from '#flows/wizard/edit/old-draft.tsx';
import { RefetchConfig } from '#flows/wizard/edit/refetch-config.tsx';
import { useEditForm } from '#flows/wizard/edit/use-edit-form.ts';
import { editStep } from '#flows/wizard/search.ts';
import { WithDraftKeys } from '#flows/wizard/with-draft-keys.tsx';
import { WithInitialData } from '#flows/wizard/with-initial-data.tsx';
import { consumerFormTexts } from './consumer-form-text.ts';
import { ConsumerWizard } from './consumer-wizard.tsx';

/** Edits a consumer: `/c/$cluster/streams/$account/$stream/consumers/$consumer/edit`. */
export function EditConsumer({ consumer }: { readonly consumer: ConsumerKey }) {
  const { t } = useTranslation();
  const { stream, name } = consumerPlace(consumer);
  const { account } = streamPlace(stream);
  const title = t('wizard:consumer.edit', { name: fullName(name) });
  return (
    <WithInitialData key={consumer} ask="streamConfig" args={{ stream }} account={account} title={title}>
      {({ config }) => (
        <WithInitialData ask="consumerDetail" args={{ consumer }} account={account} title={title}>
          {(detail) => (
            <WithDraftKeys what="edit consumer" place={consumer} title={title}>
              {(keys) => (
                <EditConsumerForm consumer={consumer} streamConfig={config} detail={detail} keys={keys} title={title} />
              )}
            </WithDraftKeys>
          )}
        </WithInitialData>
      )}
    </WithInitialData>
  );
}

interface EditConsumerFormProps {
  readonly consumer: ConsumerKey;
  readonly streamConfig: StreamConfig;
  readonly detail: ConsumerInfoResult;
  readonly keys: DraftKeys;
  readonly title: string;
}

function EditConsumerForm({ consumer, streamConfig, detail, keys, title }: EditConsumerFormProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [{ step }, set] = usePageSearch(editStep);
  const texts = useMemo(() => consumerFormTexts(t), [t]);
  const wizard = useEditForm(consumerFields, detail, keys, step === 'review');
  const { present } = wizard;
  const { stream, name } = consumerPlace(consumer);
  const place = streamPlace(stream);
  return (
    <ConsumerWizard
      title={title}
      lead={t('wizard:consumer.lead', { stream: fullName(place.name) })}
      stream={stream}
      streamConfig={streamConfig}
      wizard={wizard}
      edited={present.config}
      notice={<OldDraft fields={consumerFields} texts={texts} keys={keys} wizard={wizard} />}
      around={(review) => (
        <RefetchConfig
          ask="consumerDetail"
          args={{ consumer }}
          account={streamPlace(stream).account}
          onFetched={wizard.follow}
        >
          <Merge fields={consumerFields} texts={texts} wizard={wizard}>
            {review}
          </Merge>
        </RefetchConfig>
      )}
      step={step}
      hrefOf={(next) => paths.editConsumer(cluster, place, name, { step: next })}
      onStep={(next) => set({ step: next })}
      commandOf={(config) => ({
        kind: 'consumerUpdate',
        consumer,
        config,
        present: jsonText(consumerSettings(present.config, present.unknown)),
      })}
    />
  );
}
