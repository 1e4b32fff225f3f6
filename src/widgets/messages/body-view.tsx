import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { likelyFormats, type BodyFormat } from '#domain/messages/bodies/body-format.ts';
import type { BodyLine } from '#domain/messages/bodies/lines.ts';
import { Segmented } from '#ui/segmented.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { decodeBodyLines } from './decode-body.ts';
import { HexView } from './hex-view.tsx';
import { TextView } from './text-view.tsx';
import { TreeView } from './tree-view.tsx';

interface BodyViewProps {
  readonly body: Uint8Array;
  /** The content type from a header; empty if there is none. */
  readonly contentType: string;
  /** The body as Protobuf, which takes the account's schemas to read. */
  readonly protobuf: {
    readonly lines: readonly BodyLine[] | null;
    /** `certain` puts it before the other formats, and `likely` only before text and bytes. */
    readonly odds: 'certain' | 'likely' | 'unlikely';
    /** Shown above the fields. */
    readonly controls: ReactNode;
  };
}

const forms: readonly BodyFormat[] = ['text', 'json', 'msgpack', 'cbor', 'protobuf', 'hex'];

/**
 * Shows a body in its most likely format, and in others on demand. The bytes are untrusted and never rendered as
 * markup.
 */
export function BodyView({ body, contentType, protobuf }: BodyViewProps) {
  const { t } = useTranslation();
  const [chosen, choose] = useState<BodyFormat | null>(null);
  const likely = useMemo(
    () => withProtobuf(likelyFormats(body, contentType), protobuf.odds),
    [body, contentType, protobuf.odds],
  );
  const read = useDecodedBody(body, chosen === null ? likely : [chosen]);
  return (
    <div className="flex min-h-0 flex-col gap-2">
      <Segmented
        label={t('messages:body.as')}
        current={chosen ?? read?.form ?? likely[0] ?? 'hex'}
        options={forms.map((id) => ({ id, label: t(`messages:body.forms.${id}`) }))}
        onChoose={choose}
      />
      {read?.form === 'protobuf' && protobuf.controls}
      {read === null ? (
        <Skeleton label={t('ui:loading')} lines={4} />
      ) : (
        <Shown body={body} read={read.form === 'protobuf' ? { ...read, lines: protobuf.lines } : read} />
      )}
    </div>
  );
}

function withProtobuf(formats: readonly BodyFormat[], odds: BodyViewProps['protobuf']['odds']): readonly BodyFormat[] {
  if (odds === 'unlikely') return formats;
  return [...formats.filter((format) => odds === 'likely' && format !== 'text' && format !== 'hex'), 'protobuf'];
}

function Shown({ body, read }: { readonly body: Uint8Array; readonly read: DecodedBodyView }) {
  const { t } = useTranslation();
  if (read.form === 'hex') return <HexView bytes={body} />;
  if (read.form === 'text') return <TextView bytes={body} />;
  if (read.lines === null) {
    return <p className="text-text-2">{t(`messages:body.invalid.${read.form}`)}</p>;
  }
  return <TreeView lines={read.lines} />;
}

interface DecodedBodyView {
  readonly form: BodyFormat;
  /** The lines of a structured format; `null` if the bytes are not in that format or are too large. */
  readonly lines: readonly BodyLine[] | null;
}

/** Decodes the body with the first format that fits, falling back to the last. Returns `null` while decoding. */
function useDecodedBody(body: Uint8Array, wanted: readonly BodyFormat[]): DecodedBodyView | null {
  const key = wanted.join(' ');
  const [read, setRead] = useState<{
    readonly body: Uint8Array;
    readonly key: string;
    readonly value: DecodedBodyView;
  } | null>(null);
  useEffect(() => {
    let current = true;
    void firstThatReads(body, wanted).then((value) => {
      if (current) setRead({ body, key, value });
    });
    return () => {
      current = false;
    };
    // `key` identifies the list of formats.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
  }, [body, key]);
  return read?.body === body && read.key === key ? read.value : null;
}

async function firstThatReads(body: Uint8Array, wanted: readonly BodyFormat[]): Promise<DecodedBodyView> {
  for (const form of wanted) {
    if (form === 'hex' || form === 'text' || form === 'protobuf') return { form, lines: null };
    const lines = await decodeBodyLines(form, body);
    if (lines !== null) return { form, lines };
  }
  return { form: wanted.at(-1) ?? 'hex', lines: null };
}
