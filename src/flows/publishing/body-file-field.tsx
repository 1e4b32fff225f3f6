import { maxBodyBytes, type BodyFile } from '#domain/publishing/body-file.ts';
import { err, ok } from '#lib/result.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { FileField } from '#ui/field.tsx';
import { useTranslation } from '#ui/translate.ts';

interface BodyFileFieldProps {
  readonly label: string;
  readonly file: BodyFile | null;
  readonly onFile: (file: BodyFile | null) => void;
}

/** Picks a file as the body instead of text. The file is read on selection so that errors show immediately. */
export function BodyFileField({ label, file, onFile }: BodyFileFieldProps) {
  const { t } = useTranslation();
  const limit = formatBytes(maxBodyBytes);
  const take = async (chosen: File | null) => {
    if (chosen === null) return;
    const { name, size } = chosen;
    onFile({ name, size, content: err('reading') });
    onFile({ name, size, content: await contentOf(chosen) });
  };
  if (file === null)
    return <FileField label={label} hint={t('client:file.limit', { limit })} onFile={(chosen) => void take(chosen)} />;
  const state = file.content.ok ? 'chosen' : file.content.error;
  const isRefused = state === 'tooLarge' || state === 'unreadable';
  return (
    <div className="flex flex-col gap-1">
      <span className="type-label text-text-3">{label}</span>
      <div className="flex flex-wrap items-center gap-2 wrap-anywhere">
        <p role={isRefused ? 'alert' : 'status'} className={isRefused ? 'text-crit-ink' : undefined}>
          {t(`client:file.${state}`, { name: literal(file.name), size: formatBytes(file.size), limit })}
        </p>
        <Button size="small" disabled={state === 'reading'} onClick={() => onFile(null)}>
          {t('client:remove')}
        </Button>
      </div>
    </div>
  );
}

async function contentOf(file: File): Promise<BodyFile['content']> {
  if (file.size > maxBodyBytes) return err('tooLarge');
  const bytes = await file.arrayBuffer().catch(() => null);
  return bytes === null ? err('unreadable') : ok(new Uint8Array(bytes));
}
