import { useState } from 'react';
import type { ServerName } from '../../domain/base/ids';
import { useEngine } from '../../state/engine/engine-context';
import { literal } from '../../text/literal';
import { Button } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

/** Withdraws the mute of a server's maintenance. */
export function CancelMute({ server }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const [hasFailed, setFailed] = useState(false);
  const cancel = async () => {
    const { ok } = await engine.request('triage', { server, mute: null });
    setFailed(!ok);
  };
  return (
    <>
      <Button
        size="small"
        aria-label={t('checks:mute.cancel', { server: literal(server) })}
        onClick={() => void cancel()}
      >
        {t('actions:cancel')}
      </Button>
      {hasFailed && (
        <span role="alert" className="text-crit-ink">
          {t('checks:mute.notCancelled')}
        </span>
      )}
    </>
  );
}
