import type { StopGrant } from '../../domain/actions/maintenance/stop-grant';
import { useEngine } from '../../state/engine/engine-context';
import { literal } from '../../text/literal';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

/** Frees the grant of a maintenance that was abandoned. */
export function CancelGrant({ grant: { server, holder } }: { readonly grant: StopGrant }) {
  const { t } = useTranslation();
  const engine = useEngine();
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
      <Button onClick={() => void engine.request('returnStopGrant', { server, holder, isCancelled: true })}>
        {t('maintenance:grant.cancel')}
      </Button>
      <span className="wrap-anywhere text-text-2">
        {t('maintenance:grant.cancelWarning', { server: literal(server) })}
      </span>
    </div>
  );
}
