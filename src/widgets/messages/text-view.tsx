import { useMemo, useRef } from 'react';
import { maxTextBytes } from '#domain/messages/bodies/body-format.ts';
import { wrapText } from '#domain/messages/bodies/text-lines.ts';
import { textOf } from '#domain/messages/bodies/utf8.ts';
import { useTranslation } from '#ui/translate.ts';
import { useWidth } from '#ui/use-width.ts';
import { VirtualLines } from '#ui/virtual-lines.tsx';
import { Marked } from './marked.tsx';

/** The character width of `type-mono`, in px. */
const characterWidth = 7.2;
/** The frame on both sides plus the scroll bar, in px. */
const frame = 34;

/** Shows valid UTF-8 as written, with hidden characters made visible. Anything else is not treated as text. */
export function TextView({ bytes }: { readonly bytes: Uint8Array }) {
  const { t } = useTranslation();
  const box = useRef<HTMLDivElement>(null);
  const width = useWidth(box);
  const text = useMemo(() => (bytes.length > maxTextBytes ? null : textOf(bytes)), [bytes]);
  const columns = Math.max(20, Math.floor((width - frame) / characterWidth));
  const lines = useMemo(() => (text === null ? [] : wrapText(text.replaceAll('\t', '    '), columns)), [text, columns]);
  if (text === null) {
    return (
      <p className="p-2 text-text-2">
        {t(bytes.length > maxTextBytes ? 'messages:body.tooLong' : 'messages:body.notUtf8')}
      </p>
    );
  }
  return (
    <div ref={box} className="flex min-h-0 min-w-0 flex-col">
      <VirtualLines
        label={t('messages:body.text')}
        count={lines.length}
        line={(index) => (
          <bdi>
            <Marked text={lines[index] ?? ''} />
          </bdi>
        )}
      />
    </div>
  );
}
