import { useMemo, useState } from 'react';
import type { StreamConfigResult } from '../../../domain/account/queries';
import { streamPlace, type StreamKey } from '../../../domain/base/ids';
import type { StreamModel } from '../../../domain/cluster/model/cluster-model';
import { jsonText } from '../../../domain/config/schema/json-text';
import type { EditedStream } from '../../../domain/config/stream/context';
import { streamFields } from '../../../domain/config/stream/fields';
import { streamRequest } from '../../../domain/config/stream/wire';
import { useAccountQuery } from '../../../state/account/use-account-query';
import { useStream } from '../../../state/cluster/use-streams';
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
import { streamFormTexts } from './stream-form-text';
import { StreamWizard } from './stream-wizard';
import { useStreamContext } from './use-stream-context';

/** Edits a stream: `/c/$cluster/streams/$account/$stream/edit`. */
export function EditStream({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const title = t('wizard:stream.edit', { name: fullName(streamPlace(stream).name) });
  return (
    <WithInitialData
      key={stream}
      ask="streamConfig"
      args={{ stream }}
      account={streamPlace(stream).account}
      title={title}
    >
      {(detail) => (
        <WithDraftKeys what="edit" place={stream} title={title}>
          {(keys) => <EditStreamForm stream={stream} detail={detail} keys={keys} title={title} />}
        </WithDraftKeys>
      )}
    </WithInitialData>
  );
}

interface EditStreamFormProps {
  readonly stream: StreamKey;
  readonly detail: StreamConfigResult;
  readonly keys: DraftKeys;
  readonly title: string;
}

function EditStreamForm({ stream, detail, keys, title }: EditStreamFormProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [{ step }, set] = usePageSearch(editStep);
  const place = streamPlace(stream);
  const model = useStream(stream);
  const consumers = useAccountQuery('streamConsumers', { stream });
  const texts = useMemo(() => streamFormTexts(t), [t]);
  const wizard = useEditForm(streamFields, detail, keys, step === 'review');
  const { present } = wizard;
  const [stored, setStored] = useState(detail.stored);
  const members = peersOf(model ?? null).join('\n');
  const edited: EditedStream = useMemo(
    () => ({
      config: present.config,
      members: peersOf(model ?? null),
      consumers:
        consumers?.ok === true
          ? consumers.value.consumers.map(({ name, config }) => ({
              name,
              inactiveThreshold: config.inactiveThreshold,
              maxAckPending: config.maxAckPending,
            }))
          : [],
      stored,
    }),
    // The model changes with every message; only the servers that hold replicas matter here.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
    [present, members, consumers, stored],
  );
  const known = useStreamContext(place.account, place.domain, edited);
  return (
    <StreamWizard
      title={title}
      lead={t('wizard:stream.lead', { account: fullName(model?.accountName ?? place.account) })}
      account={place.account}
      domain={place.domain}
      wizard={wizard}
      known={known}
      notice={<OldDraft fields={streamFields} texts={texts} keys={keys} wizard={wizard} />}
      around={(review) => (
        <RefetchConfig
          ask="streamConfig"
          args={{ stream }}
          account={place.account}
          onFetched={(reported) => {
            setStored(reported.stored);
            wizard.follow(reported);
          }}
        >
          <Merge fields={streamFields} texts={texts} wizard={wizard}>
            {review}
          </Merge>
        </RefetchConfig>
      )}
      step={step}
      hrefOf={(next) => paths.editStream(cluster, place, { step: next })}
      onStep={(next) => set({ step: next })}
      commandOf={(config) => ({
        kind: 'streamUpdate',
        stream,
        config,
        present: jsonText(streamRequest(present.config, present.unknown)),
      })}
      streamHref={() => paths.stream(cluster, place)}
    />
  );
}

function peersOf(stream: StreamModel | null) {
  return (stream?.replicas ?? []).flatMap(({ server }) => (server === null ? [] : [server]));
}
