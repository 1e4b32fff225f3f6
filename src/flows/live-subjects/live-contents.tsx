import { Download } from 'lucide-react';
import type { AccountId } from '#domain/base/ids.ts';
import type { HeaderLines } from '#domain/publishing/publish.ts';
import { Button } from '#ui/button.tsx';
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

/** The headers and the body of a watched message or of a reply. */
export function LiveContents({ fileName, ...message }: LiveContentsProps) {
  const { t } = useTranslation();
  const { headers, body } = message;
  return (
    <>
      <Headers headers={{ kind: 'read', fields: headers }} />
      <section className="flex shrink-0 flex-col gap-2">
        <div className="flex flex-wrap items-center justify-between gap-2">
          <h3 className="type-label text-text-3">{t('messages:body.title')}</h3>
          {body.length > 0 && (
            <Button size="small" onClick={() => saveFile(new Blob([new Uint8Array(body)]), fileName)}>
              <Download size={14} aria-hidden />
              {t('messages:body.download')}
            </Button>
          )}
        </div>
        {body.length === 0 ? <p className="text-text-2">{t('messages:body.none')}</p> : <MessageBody {...message} />}
      </section>
    </>
  );
}
