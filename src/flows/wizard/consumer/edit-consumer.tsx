import { useMemo } from 'react';
import type { ConsumerInfoResult } from '../../../domain/account/consumer';
import { consumerPlace, streamPlace, type ConsumerKey } from '../../../domain/base/ids';
import { consumerFields } from '../../../domain/config/consumer/fields';
import { consumerSettings } from '../../../domain/config/consumer/wire';
import { jsonText } from '../../../domain/config/schema/json-text';
import type { StreamConfig } from '../../../domain/config/stream/fields';
import type { DraftKeys } from '../../../state/stored/saved-drafts';
import { useClusterKey, usePageSearch } from '../../../state/use-page-search';
import { fullName } from '../../../text/name-label';
import { paths } from '../../../text/paths';
import { useTranslation } from '../../../ui/translate';
import { Merge } from '../edit/merge-panels';
import { OldDraft } from '../edit/old-draft';
import { RefetchConfig } from '../edit/refetch-config';
import { useEditForm } from '../edit/use-edit-form';
import { editStep } from '../search';
import { WithDraftKeys } from '../with-draft-keys';
import { WithInitialData } from '../with-initial-data';
import { consumerFormTexts } from './consumer-form-text';
import { ConsumerWizard } from './consumer-wizard';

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
