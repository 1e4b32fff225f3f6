import { useMemo, type ReactNode } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import type { BodyStart } from '#domain/messages/bodies/body-start.ts';
import { wholeFieldsOf } from '#domain/messages/bodies/protobuf-fields.ts';
import { readAsProtobuf, isLikelyProtobuf } from '#domain/messages/protobuf/read-protobuf.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { literal } from '#text/literal.ts';
import { useTranslation } from '#ui/translate.ts';
import { PreviewText } from '#widgets/messages/preview-text.tsx';

interface BodyPreviewProps {
  readonly account: AccountId;
  readonly subject: string;
  readonly start: BodyStart;
  /** Of the whole body. */
  readonly size: number;
  /** Shown if the body is not Protobuf. */
  readonly children: ReactNode;
}

const maxPreviewLength = 300;

/** The first fields of a Protobuf body, on one line. */
export function BodyPreview({ account, subject, start, size, children }: BodyPreviewProps) {
  const { t } = useTranslation();
  const schemas = useSchemas(account);
  const read = useMemo(() => {
    const isCut = start.bytes.length < size;
    const bytes = isCut ? wholeFieldsOf(start.bytes) : start.bytes;
    const reading = readAsProtobuf(schemas, { subject, headers: start.headers }, bytes);
    // The start of any long binary body is likely to read as a field or two, so without a type most of it has to.
    const isTelling = bytes.length > (reading.type === null ? start.bytes.length / 2 : 0);
    if (!isTelling || !isLikelyProtobuf(reading, bytes)) return null;
    const text = JSON.stringify(reading.json);
    return {
      ...reading,
      preview: { kind: 'text', text: text.slice(0, maxPreviewLength), cut: isCut || text.length > maxPreviewLength },
    } as const;
  }, [schemas, subject, start, size]);
  if (read === null) return children;
  return (
    <span
      className="break-all"
      data-testid="protobuf-preview"
      title={read.type === null ? t('protobuf:numbers') : literal(read.type)}
    >
      {read.isGuess && <span className="type-small mr-2 text-warn-ink">{t('protobuf:guess')}</span>}
      <PreviewText preview={read.preview} />
    </span>
  );
}
