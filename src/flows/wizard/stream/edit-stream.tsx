import { useMemo, useState } from 'react';
import type { StreamConfigResult } from '../../../domain/account/queries/queries';
import { streamPlace, type StreamKey } from '../../../domain/base/ids';
import type { StreamModel } from '../../../domain/cluster/model/cluster-model';
import { jsonText } from '../../../domain/config/schema/json-text';
import type { EditedStream } from '../../../domain/config/stream/context';
import { streamFields } from '../../../domain/config/stream/fields';
import { streamRequest } from '../../../domain/config/stream/wire';
import type { DraftKeys } from '../../../state/kept-drafts';
import { paths } from '../../../state/paths';
import { useInside } from '../../../state/use-inside';
import { useClusterKey, usePageSearch } from '../../../state/use-page-search';
import { useStream } from '../../../state/use-rows';
import { useTranslation } from '../../../ui/translate';
import { literal, shorten } from '../../../widgets/literal';
import { Merge } from '../edit/merge-panels';
import { OldDraft } from '../edit/old-draft';
import { ReadAgain } from '../edit/read-again';
import { useEditForm } from '../edit/use-edit-form';
import { KeysFirst } from '../keys-first';
import { ReadFirst } from '../read-first';
import { editStep } from '../search';
import { StreamWizard } from './stream-wizard';
import { streamWords } from './stream-words';

/** Changes a stream: `/c/$cluster/streams/$account/$stream/edit`. */
export function EditStream({ stream }: { readonly stream: StreamKey }) {
  const { t } = useTranslation();
  const title = t('wizard:stream.edit', { name: shorten(literal(streamPlace(stream).name), 60) });
  return (
    <ReadFirst key={stream} ask="streamConfig" args={{ stream }} account={streamPlace(stream).account} title={title}>
      {(detail) => (
        <KeysFirst what="edit" place={stream} title={title}>
          {(keys) => <Edit stream={stream} detail={detail} keys={keys} title={title} />}
        </KeysFirst>
      )}
    </ReadFirst>
  );
}

interface EditProps {
  readonly stream: StreamKey;
  readonly detail: StreamConfigResult;
  readonly keys: DraftKeys;
  readonly title: string;
}

function Edit({ stream, detail, keys, title }: EditProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const [{ step }, set] = usePageSearch(editStep);
  const place = streamPlace(stream);
  const model = useStream(stream);
  const consumers = useInside('streamConsumers', { stream });
  const words = useMemo(() => streamWords(t), [t]);
  const wizard = useEditForm(streamFields, detail, keys, step === 'review');
  const { present } = wizard;
  const [stored, setStored] = useState(detail.stored);
  const members = membersOf(model ?? null).join('\n');
  const edited: EditedStream = useMemo(
    () => ({
      config: present.config,
      members: membersOf(model ?? null),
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
    // The model is another one with every message; only who holds a copy matters here.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
    [present, members, consumers, stored],
  );
  return (
    <StreamWizard
      title={title}
      lead={t('wizard:stream.lead', { account: shorten(literal(model?.accountName ?? place.account), 40) })}
      account={place.account}
      domain={place.domain}
      wizard={wizard}
      edited={edited}
      notice={<OldDraft fields={streamFields} words={words} keys={keys} wizard={wizard} />}
      around={(review) => (
        <ReadAgain
          ask="streamConfig"
          args={{ stream }}
          onTold={(told) => {
            setStored(told.stored);
            wizard.follow(told);
          }}
        >
          <Merge fields={streamFields} words={words} wizard={wizard}>
            {review}
          </Merge>
        </ReadAgain>
      )}
      step={step}
      hrefOf={(next) => paths.editStream(cluster, place, { step: next })}
      onStep={(next) => {
        if (next !== 'start') set({ step: next });
      }}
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

function membersOf(stream: StreamModel | null) {
  return (stream?.replicas ?? []).flatMap(({ server }) => (server === null ? [] : [server]));
}
