import type { StreamKey } from '../../domain/base/ids';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { useOpenCommand } from '../open-command';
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
