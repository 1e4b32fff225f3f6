import type { AccountId } from '#domain/base/ids.ts';
import type { KeepProblem } from '#domain/failures/listing.ts';
import type { ResendError } from '#domain/failures/resend.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { useIsAccountReachable } from '#state/account/use-access.ts';
import type { Translate } from '#text/translator.ts';
import { Notice } from '#ui/notice.tsx';
import { useTranslation } from '#ui/translate.ts';
import { MissingAccess } from '#flows/access/missing-access.tsx';
import { describeQueryFailure } from '#flows/account/failure-text.ts';
export interface FailureTroubleProps {
  readonly trouble: ResendError | KeepProblem | OpError;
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
  if (trouble.kind === 'tooManyMessages') return t('failures:trouble.tooManyMessages', { limit: trouble.limit });
  if (trouble.kind === 'tooManyRuns') return t('runs:trouble.tooMany');
  return hasOwnWords(trouble) ? t(`failures:trouble.${trouble.kind}`) : describeQueryFailure(t, trouble);
}

const kindsWithOwnWords = [
  'noStream',
  'planChanged',
  'notSaved',
  'taken',
  'consumersUnknown',
  'workerGone',
  'keptRange',
] as const;

function hasOwnWords(trouble: { readonly kind: string }): trouble is { kind: (typeof kindsWithOwnWords)[number] } {
  return kindsWithOwnWords.some((kind) => kind === trouble.kind);
}
