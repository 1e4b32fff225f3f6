import { useState } from 'react';
import { withRise } from '#domain/base/removal.ts';
import type { PublishArgs } from '#domain/publishing/publish.ts';
import { isScheduledRollup, type RollupArgs } from '#domain/publishing/rollup.ts';
import { streamPlace } from '#domain/base/ids.ts';
import type { DurationMs } from '#domain/base/time.ts';
import { useAccountQuery } from '#state/account/use-account-query.ts';
import { formatCount } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { Button } from '#ui/button.tsx';
import { Dialog } from '#ui/dialog.tsx';
import { Notice } from '#ui/notice.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { GuardedButton } from '#flows/guard/guarded-button.tsx';
import { useQuestion } from '#flows/guard/questions.ts';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
import { useTypedName } from '#flows/use-typed-name.tsx';

const recountEvery: DurationMs = 3000;

type Confirmed = NonNullable<PublishArgs['rollup']>;

interface RollupDialogProps {
  readonly rollup: RollupArgs;
  readonly onConfirm: (confirmed: Confirmed) => void;
  readonly onClose: () => void;
}

/** Confirms a message that removes others, as a purge is confirmed. */
export function RollupDialog({ rollup, onConfirm, onClose }: RollupDialogProps) {
  const { t } = useTranslation();
  const { stream, headers } = rollup;
  const { name } = streamPlace(stream);
  const answer = useAccountQuery('rollupPlan', rollup, { every: recountEvery, keep: false });
  const plan = answer?.ok === true ? answer.value : null;
  const [shown, setShown] = useState<Confirmed>();
  if (plan !== null && (plan.messages !== shown?.atMost || plan.basis !== shown.basis)) {
    const counted: Confirmed = { basis: plan.basis, atMost: plan.messages };
    setShown(withRise(shown ?? counted, counted));
  }
  const question = useQuestion({ stream });
  const typed = useTypedName(name);
  return (
    <Dialog
      title={t('client:rollup.title', { stream: fullName(name) })}
      closeLabel={t('actions:close')}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{t('actions:cancel')}</Button>
          {plan !== null && shown && (
            <GuardedButton
              look="danger"
              isDestructive
              refused={typed.refused}
              question={() => question('streamPurge', 'guard:purge', { count: plan.messages })}
              onConfirm={() => onConfirm(shown)}
            >
              {t('client:rollup.confirm')}
            </GuardedButton>
          )}
        </>
      }
    >
      <div className="flex flex-col gap-3 wrap-anywhere">
        {answer === null && <Skeleton label={t('ui:loading')} lines={2} />}
        {answer?.ok === false && <Notice tone="crit" announce title={describeQueryFailure(t, answer.error)} />}
        {plan !== null && (
          <>
            <p>
              {plan.subjects === null
                ? t('client:rollup.all')
                : t('client:rollup.subjects', { subjects: formatList(plan.subjects.map(literal)) })}
            </p>
            <p className="type-strong">
              {t('effects:purgeAtMost', { count: plan.messages, of: formatCount(plan.of) })}
            </p>
            {shown?.isRising && <p>{t('removal:rising')}</p>}
          </>
        )}
        {isScheduledRollup(headers) && <p>{t('client:rollup.scheduled')}</p>}
        {typed.field}
      </div>
    </Dialog>
  );
}
