import { useMemo, useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { valueLines } from '#domain/messages/bodies/value-lines.ts';
import { readAsProtobuf, isLikelyProtobuf, type ProtobufReading } from '#domain/messages/protobuf/read-protobuf.ts';
import type { BodyOrigin } from '#domain/messages/protobuf/type-rules.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { BodyView } from '#widgets/messages/body-view.tsx';
import { TypeChoice } from './type-choice.tsx';

interface MessageBodyProps extends BodyOrigin {
  readonly account: AccountId;
  readonly body: Uint8Array;
  /** An earlier form of the body, to show what differs. */
  readonly compared?:
    | { readonly before: Uint8Array; readonly titles: readonly [before: string, after: string] }
    | undefined;
  readonly onDownload?: (() => void) | undefined;
}

const bodyOf = (bytes: Uint8Array, { json }: ProtobufReading) => ({
  bytes,
  protobuf: json === null ? null : valueLines(json),
});

/** Shows a body in any format, and as Protobuf with its account's schemas. */
export function MessageBody({ account, subject, headers, body, compared, onDownload }: MessageBodyProps) {
  const schemas = useSchemas(account);
  const [chosen, choose] = useState<string | null>(null);
  const reading = useMemo(
    () => readAsProtobuf(schemas, { subject, headers }, body, chosen),
    [schemas, subject, headers, body, chosen],
  );
  const shown = useMemo(() => bodyOf(body, reading), [body, reading]);
  const earlier = compared?.before;
  const before = useMemo(
    () => earlier && bodyOf(earlier, readAsProtobuf(schemas, { subject, headers }, earlier, reading.type ?? '')),
    [schemas, subject, headers, earlier, reading.type],
  );
  const contentType = headers.find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? '';
  const isCertain = chosen !== null || (reading.type !== null && !reading.isGuess);
  const isLikely = isLikelyProtobuf(reading, body) || (reading.json !== null && /protobuf/i.test(contentType));
  const controls = (
    <TypeChoice
      account={account}
      subject={subject}
      schemas={schemas}
      reading={reading}
      chosen={chosen}
      onChoose={choose}
    />
  );
  return (
    <BodyView
      body={shown}
      compared={compared && before && { before, titles: compared.titles }}
      onDownload={onDownload}
      contentType={contentType}
      protobuf={{ controls, odds: isCertain ? 'certain' : isLikely ? 'likely' : 'unlikely' }}
    />
  );
}
