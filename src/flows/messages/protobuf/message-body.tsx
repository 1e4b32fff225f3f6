import { useMemo, useState } from 'react';
import type { AccountId } from '#domain/base/ids.ts';
import { valueLines } from '#domain/messages/bodies/value-lines.ts';
import { readAsProtobuf, isLikelyProtobuf } from '#domain/messages/protobuf/read-protobuf.ts';
import type { BodyOrigin } from '#domain/messages/protobuf/type-rules.ts';
import { useSchemas } from '#state/messages/use-schemas.ts';
import { BodyView } from '#widgets/messages/body-view.tsx';
import { TypeChoice } from './type-choice.tsx';

interface MessageBodyProps extends BodyOrigin {
  readonly account: AccountId;
  readonly body: Uint8Array;
}

/** Shows a body in any format, and as Protobuf with its account's schemas. */
export function MessageBody({ account, subject, headers, body }: MessageBodyProps) {
  const schemas = useSchemas(account);
  const [chosen, choose] = useState<string | null>(null);
  const reading = useMemo(
    () => readAsProtobuf(schemas, { subject, headers }, body, chosen),
    [schemas, subject, headers, body, chosen],
  );
  const lines = useMemo(() => (reading.json === null ? null : valueLines(reading.json)), [reading]);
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
      body={body}
      contentType={contentType}
      protobuf={{ lines, controls, odds: isCertain ? 'certain' : isLikely ? 'likely' : 'unlikely' }}
    />
  );
}
