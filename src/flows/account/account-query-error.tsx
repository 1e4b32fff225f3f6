import type { AccountQueryError } from '#domain/account/queries.ts';
import type { AccountId } from '#domain/base/ids.ts';
import type { OpError } from '#domain/session/access/errors.ts';
import { noLeader } from '#state/account/use-account-query.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { formatBytes } from '#text/format.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { Notice } from '#ui/notice.tsx';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { describeOverBudget, describeServiceRefusal } from '#widgets/service-refusal.ts';
import { AccountSignIn } from '#flows/access/account-sign-in.tsx';
import { isAccessFailure } from '#flows/blocked.ts';

interface AccountQueryErrorNoticeProps {
  readonly problem: AccountQueryError | OpError;
  readonly account: AccountId;
  readonly onRetry?: () => void;
  /** Goes on after a sign-in. Defaults to `onRetry`. */
  readonly onConnected?: () => void;
}

/** Shows why an account query failed and what to do next. */
export function AccountQueryErrorNotice({
  problem,
  account,
  onRetry,
  onConnected = onRetry,
}: AccountQueryErrorNoticeProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const isAccess = isAccessFailure(problem);
  const isGone = 'kind' in problem && problem.kind === 'refused' && problem.code === streamNotFound;
  return (
    <Notice
      tone={isAccess ? 'warn' : 'unknown'}
      title={describeQueryError(t, problem)}
      actions={
        <>
          {isAccess && <AccountSignIn account={account} onConnected={onConnected} />}
          {isGone && <ButtonLink href={paths.streams(cluster)}>{t('streams:all')}</ButtonLink>}
          {onRetry !== undefined && !isAccess && <Button onClick={onRetry}>{t('ui:retry')}</Button>}
        </>
      }
    >
      {'kind' in problem && problem.kind === 'refused' && <p>{literal(problem.description)}</p>}
    </Notice>
  );
}

/**
 * `JSStreamNotFoundErr`
 * https://github.com/nats-io/nats-server/blob/v2.14.5/server/jetstream_errors_generated.go#L597
 */
const streamNotFound = 10059;

/** Returns one sentence, without the server's own message. */
export function describeQueryError(t: Translate, problem: AccountQueryError | OpError): string {
  if ('code' in problem && !('kind' in problem))
    return describeServiceRefusal(t, problem) ?? t('messages:problem.disconnected');
  if (problem.kind === 'tooLarge') return t('messages:problem.tooLarge', { limit: formatBytes(problem.limitBytes) });
  if (problem.kind === 'overBudget') return describeOverBudget(t, problem);
  if (problem.kind !== 'refused') return t(`messages:problem.${problem.kind}`);
  if (problem.code === streamNotFound) return t('messages:problem.gone');
  if (problem.code === noLeader) return t('messages:problem.noLeader');
  return problem.code === null
    ? t('messages:problem.refusedPlain')
    : t('messages:problem.refused', { code: String(problem.code) });
}
