import type { StreamKey } from '#domain/base/ids.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { useOpenCommand } from '#flows/open-command.ts';
/** Opens the dialog that starts or stops keeping a stream's failed messages. */
export function KeepButton({ stream, isKept }: { readonly stream: StreamKey; readonly isKept: boolean }) {
  const { t } = useTranslation();
  const open = useOpenCommand();
  return (
    <Button size="small" onClick={() => open({ keep: stream })}>
      {t(isKept ? 'failures:keep.change' : 'failures:keep.open')}
    </Button>
  );
}
