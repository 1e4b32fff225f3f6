import { unknownHolder, type StoredGrant } from '#domain/actions/maintenance/stop-grant.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

interface CancelGrantProps {
  readonly grant: NonNullable<StoredGrant>;
  /** The server whose maintenance waits for it. */
  readonly server: ServerName;
}

/** Frees the grant of a maintenance that was abandoned, or one that cannot be read. */
export function CancelGrant({ grant, server: waiting }: CancelGrantProps) {
  const { server, holder } = grant === 'unreadable' ? { server: waiting, holder: unknownHolder } : grant;
  const { t } = useTranslation();
  const engine = useEngine();
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
      <Button onClick={() => void engine.request('returnStopGrant', { server, holder, isCancelled: true })}>
        {t('maintenance:grant.cancel')}
      </Button>
      <span className="wrap-anywhere text-text-2">
        {grant === 'unreadable'
          ? t('maintenance:grant.cancelUnreadable')
          : t('maintenance:grant.cancelWarning', { server: literal(server) })}
      </span>
    </div>
  );
}
