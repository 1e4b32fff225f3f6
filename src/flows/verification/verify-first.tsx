import { useState } from 'react';
import type { Plan } from '#domain/actions/commands/command.ts';
import { useVerifications } from '#state/cluster/use-verifications.ts';
import type { StreamKey } from '#domain/base/ids.ts';
import { useTranslation } from '#ui/translate.ts';
import { discardsReplica } from '#flows/effect-text.ts';
import { Fold } from '#flows/plan/fold.tsx';
import { Verifier } from './verifier.tsx';

/** Offers a verification before plans that discard replicas, and shows the one that has stopped a plan. */
export function VerifyFirst({ plans }: { readonly plans: readonly Plan[] }) {
  const streams = plans.flatMap(({ command, effect, permit }) => {
    const isDamaged = permit.kind === 'refused' && permit.reason === 'leaderDamaged';
    return 'stream' in command && (discardsReplica(effect) || isDamaged) ? [command.stream] : [];
  });
  return streams.length > 0 && <Offer streams={streams} />;
}

/** Folded, unless replicas are known to differ. */
function Offer({ streams }: { readonly streams: readonly StreamKey[] }) {
  const { t } = useTranslation();
  const [isOpened, setOpened] = useState(false);
  const differs = useVerifications(streams).some(({ comparison }) => Boolean(comparison?.faults.length));
  const isOpen = isOpened || differs;
  return (
    <Fold title={t('verify:first')} open={isOpen} onToggle={(event) => setOpened(event.currentTarget.open)}>
      {isOpen && (
        <>
          <p className="text-text-2">{t('verify:before')}</p>
          <Verifier streams={streams} isInPlan />
        </>
      )}
    </Fold>
  );
}
