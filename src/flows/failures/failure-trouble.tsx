import { describeQueryFailure } from '../account/failure-text';
import type { Translate } from '../../text/translator';
import { Notice } from '../../ui/notice';
import { MissingAccess } from '../access/missing-access';
import { useIsAccountReachable } from '../../state/account/use-access';
import { useTranslation } from '../../ui/translate';
import type { AccountId } from '../../domain/base/ids';
import type { OpError } from '../../domain/session/access/errors';
import type { KeepProblem } from '../../domain/failures/listing';
import type { ResendTrouble } from '../../domain/failures/resend';
export interface FailureTroubleProps {
  readonly trouble: ResendTrouble | KeepProblem | OpError;
  /** The accounts that it may be about. */
  readonly accounts: readonly AccountId[];
}

/** Says why failed messages cannot be read, kept or sent, and offers the sign-in if that would help. */
export function FailureTrouble({ trouble, accounts }: FailureTroubleProps) {
  const { t } = useTranslation();
  const isReachable = useIsAccountReachable();
  const kind = 'kind' in trouble ? trouble.kind : null;
  const lacking = accounts.filter(
    (account) => kind === 'needsConnection' || (kind === 'noAccess' && !isReachable({ account })),
  );
  if (lacking.length > 0) return <MissingAccess accounts={lacking} />;
  return <Notice tone="warn" title={describeTrouble(t, trouble)} announce />;
}

function describeTrouble(t: Translate, trouble: FailureTroubleProps['trouble']): string {
  if (!('kind' in trouble)) return describeQueryFailure(t, trouble);
  switch (trouble.kind) {
    case 'tooManyMessages':
      return t('failures:trouble.tooManyMessages', { limit: trouble.limit });
    case 'tooManyRuns':
      return t('runs:trouble.tooMany');
    case 'noStream':
    case 'planChanged':
    case 'notSaved':
    case 'taken':
    case 'consumersUnknown':
    case 'workerGone':
      return t(`failures:trouble.${trouble.kind}`);
    default:
      return describeQueryFailure(t, trouble);
  }
}
