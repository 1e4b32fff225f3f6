import type { AccountId } from '#domain/base/ids.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { saveFile } from '#ui/save-file.ts';
import { useTranslation } from '#ui/translate.ts';
import { Headers } from '#flows/messages/message-reader.tsx';
import { MessageBody } from '#flows/messages/protobuf/message-body.tsx';

interface LiveContentsProps {
  readonly account: AccountId;
  /** Selects the Protobuf rule. */
  readonly subject: string;
  readonly headers: HeaderLines;
  readonly body: Uint8Array;
  readonly fileName: string;
}

/** The body and the headers of a watched message or of a reply. */
export function LiveContents({ fileName, ...message }: LiveContentsProps) {
  const { t } = useTranslation();
  const { headers, body } = message;
  return (
    <>
      {body.length === 0 ? (
        <p className="text-text-2">{t('messages:body.none')}</p>
      ) : (
        <div className="shrink-0">
          <MessageBody {...message} onDownload={() => saveFile(new Blob([new Uint8Array(body)]), fileName)} />
        </div>
      )}
      <Headers headers={{ kind: 'read', fields: headers }} />
    </>
  );
}
