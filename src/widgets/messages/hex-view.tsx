import { hexRow, hexRows } from '#domain/messages/bodies/hex.ts';
import { useTranslation } from '#ui/translate.ts';
import { VirtualLines } from '#ui/virtual-lines.tsx';

/** A hex dump with offsets, sixteen bytes per row. */
export function HexView({ bytes }: { readonly bytes: Uint8Array }) {
  const { t } = useTranslation();
  return (
    <VirtualLines
      label={t('messages:body.bytes')}
      count={hexRows(bytes)}
      line={(index) => {
        const { offset, hex, text } = hexRow(bytes, index);
        return (
          <>
            <span className="text-text-3">{offset}</span>
            {'  '}
            {hex.padEnd(48)}
            {'  '}
            <span className="text-text-2">{text}</span>
          </>
        );
      }}
    />
  );
}
