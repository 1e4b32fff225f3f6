import { useLayoutEffect, type ReactNode } from 'react';
import type { AccountQueries, AccountQueryName } from '../../../domain/account/queries/queries';
import { useToldInside } from '../../../state/use-inside';
import { formatClock } from '../../../ui/locale';
import { Notice } from '../../../ui/notice';
import { Skeleton } from '../../../ui/skeleton';
import { useTranslation } from '../../../ui/translate';
import { failureWords } from '../failure-words';

interface ReadAgainProps<Name extends AccountQueryName> {
  readonly ask: Name;
  readonly args: AccountQueries[Name]['args'];
  /** Told again with each drawing: what is done with it must be done once. */
  readonly onTold: (found: AccountQueries[Name]['value']) => void;
  readonly children: ReactNode;
}

/** As often as the plan is made anew (ms). */
const pause = 2_000;

/** What is reviewed is held against what is there now: nothing is shown before that was read, and it is read on and on. */
export function ReadAgain<Name extends AccountQueryName>({ ask, args, onTold, children }: ReadAgainProps<Name>) {
  const { t } = useTranslation();
  const { answer, told } = useToldInside(ask, args, { every: pause });
  useLayoutEffect(() => {
    if (told !== null) onTold(told.value);
  }, [told, onTold]);
  const reason = answer === null || answer.ok ? null : failureWords(t, answer.error);
  if (told === null)
    return reason === null ? (
      <Skeleton label={t('wizard:loading')} lines={8} />
    ) : (
      <Notice tone="unknown" title={t('wizard:unread')}>
        {reason}
      </Notice>
    );
  return (
    <>
      {reason !== null && (
        <Notice tone="unknown" title={t('wizard:merge.stale', { time: formatClock(told.at) })}>
          {reason}
        </Notice>
      )}
      {children}
    </>
  );
}
