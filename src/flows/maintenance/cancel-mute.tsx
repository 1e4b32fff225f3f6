import { useState } from 'react';
import { isHeldBy, pageHolder } from '#domain/actions/maintenance/stop-grant.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useRow } from '#state/engine/use-topic.ts';
import { literal } from '#text/literal.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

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
