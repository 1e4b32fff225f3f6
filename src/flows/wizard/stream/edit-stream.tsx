import { useMemo, useState } from 'react';
import type { StreamConfigResult } from '#domain/account/queries.ts';
import { streamPlace, type StreamKey } from '#domain/base/ids.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import { jsonText } from '#domain/config/schema/json-text.ts';
import type { EditedStream } from '#domain/config/stream/context.ts';
import { streamFields } from '#domain/config/stream/fields.ts';
import { streamRequest } from '#domain/config/stream/wire.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { useStream } from '#state/cluster/use-streams.ts';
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
import { measuredTraffic } from './measured-traffic.ts';
import { streamFormTexts } from './stream-form-text.ts';
import { StreamWizard } from './stream-wizard.tsx';
import { useStreamContext } from './use-stream-context.ts';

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
      traffic={model ? measuredTraffic(model) : null}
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
