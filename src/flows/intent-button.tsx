import { useState } from 'react';
import type { IntendRequest, WithdrawIntentRequest } from '../domain/cluster/diagnosis/incident';
import { useEngine } from '../state/engine/engine-context';
import { joinSentences } from '../text/locale';
import { Button } from '../ui/button';
import { useTranslation } from '../ui/translate';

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
