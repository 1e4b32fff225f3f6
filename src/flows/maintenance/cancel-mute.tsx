import { useState } from 'react';
import { isHeldBy, pageHolder } from '../../domain/actions/maintenance/stop-grant';
import type { ServerName } from '../../domain/base/ids';
import { useEngine } from '../../state/engine/engine-context';
import { useRow } from '../../state/engine/use-topic';
import { literal } from '../../text/literal';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

/** Cancels the maintenance that a page began. A script may still stop its server, so it loses only the mute. */
export function CancelMute({ server }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const grant = useRow('stopGrant');
  const [hasFailed, setFailed] = useState(false);
  const cancel = async () => {
    const { ok } = await (isHeldBy(grant, server, pageHolder)
      ? engine.request('returnStopGrant', { server, holder: pageHolder, isCancelled: true })
      : engine.request('triage', { server, mute: null }));
    setFailed(!ok);
  };
  return (
    <>
      <Button
        size="small"
        aria-label={t('maintenance:mute.cancel', { server: literal(server) })}
        onClick={() => void cancel()}
      >
        {t('actions:cancel')}
      </Button>
      {hasFailed && (
        <span role="alert" className="text-crit-ink">
          {t('maintenance:mute.notCancelled')}
        </span>
      )}
    </>
  );
}
