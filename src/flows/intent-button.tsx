import { useState } from 'react';
import type { IntendRequest, WithdrawIntentRequest } from '#domain/cluster/diagnosis/incident.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { joinSentences } from '#text/locale.ts';
import { Button } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';

/** Marks a finding as intended, or withdraws that. Neither changes the cluster. */
export function IntentButton({ request }: { readonly request: IntendRequest | WithdrawIntentRequest }) {
  const { t } = useTranslation();
  const engine = useEngine();
  const [hasFailed, setFailed] = useState(false);
  const send = async () => setFailed(!(await engine.request('triage', request)).ok);
  const effect = joinSentences([t('incidents:intended.effect'), t('incidents:triage.scope')]);
  return (
    <>
      <Button title={'intend' in request ? effect : undefined} onClick={() => void send()}>
        {t('intend' in request ? 'incidents:intended.mark' : 'incidents:intended.withdraw')}
      </Button>
      {hasFailed && (
        <p role="alert" className="text-crit-ink">
          {t('incidents:triage.failed')}
        </p>
      )}
    </>
  );
}
