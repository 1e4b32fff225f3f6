import { type StreamKey, accountInKey } from '#domain/base/ids.ts';
import type { StreamMessage } from '#domain/messages/reading/messages.ts';
import { type PublishDraft, headerLinesOf } from '#domain/publishing/publish-draft.ts';
import { useTranslation } from '#ui/translate.ts';
import { useEncoded, EditAsJson, EncodingField } from '#flows/messages/protobuf/encoding-field.tsx';
/** Lets one message be typed as JSON and sent as Protobuf. `sent` is the draft with the encoded bytes as its file. */
export function useDraftEncoding(
  stream: StreamKey,
  draft: PublishDraft,
  original: StreamMessage | null,
  change: (part: Partial<PublishDraft>) => void,
) {
  const { mode, subject, body, type, file } = draft;
  const origin = { account: accountInKey(stream), subject, headers: headerLinesOf(draft) };
  const { t } = useTranslation();
  const isTyped = file === null && (mode === 'one' || type !== '');
  const seriesFault = mode === 'many' && isTyped ? t('client:publish.notEncoded') : undefined;
  const encoded = useEncoded(origin.account, isTyped ? type : '', body);
  const stored = file === null ? (type === '' ? original?.body : undefined) : file.content.ok && file.content.value;
  return {
    sent: encoded?.ok ? { ...draft, file: { name: type, size: encoded.value.length, content: encoded } } : draft,
    fault: seriesFault ?? (encoded?.ok === false ? encoded.error : undefined),
    field: (
      <>
        {mode === 'one' && stored && (
          <EditAsJson
            {...origin}
            body={stored}
            onEdit={(chosen, json) => change({ type: chosen, body: json, file: null })}
          />
        )}
        {isTyped && (
          <EncodingField {...origin} type={type} encoded={encoded} onType={(chosen) => change({ type: chosen })} />
        )}
      </>
    ),
  };
}
