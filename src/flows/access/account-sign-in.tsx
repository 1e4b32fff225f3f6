import { Fragment, useRef, useState, type ReactNode } from 'react';
import { asks } from '#contract/contract.ts';
import type { AccountId } from '#domain/base/ids.ts';
import { isDefaultAccount, routeOf } from '#domain/session/access/account-route.ts';
import { useAccountAccess, useAccountCalls } from '#state/account/use-access.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useLevel } from '#state/sign-in/use-level.ts';
import { useLack } from '#state/sign-in/use-person.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { Button, ButtonLink } from '#ui/button.tsx';
import { InFooter } from '#ui/footer-slot.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import { AccountForm, type EnteredSignIn } from './account-form.tsx';
import { describeSignInError } from './sign-in-error.ts';

interface AccountSignInProps {
  readonly account: AccountId;
  /** A second way, shown where the account allows it: an import of its API, or credentials for the default account. */
  readonly alternative?: 'import' | 'credentials' | undefined;
  /** For what does not renew itself. Plans and account queries do. */
  readonly onConnected?: (() => void) | undefined;
  /** It is the way on from a refused plan, so its buttons go into the footer. */
  readonly isMain?: boolean;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** Signs in to an account without leaving the task, or says whom to ask. It holds a form, so it must not be in one. */
export function AccountSignIn(props: AccountSignInProps) {
  const { t } = useTranslation();
  const lack = useLack(asks('connectAccount'));
  const isTenant = useTenant() !== null;
  const name = fullName(useAccountNames()(props.account));
  const level = useLevel();
  if (isTenant) return <p className="text-text-2">{t('rights:askForAccess')}</p>;
  if (lack !== null)
    return (
      <p className="text-text-2">{t(lack.kind === 'role' ? 'access:askAdministrator' : 'access:askHost', { name })}</p>
    );
  // Only a system account imports.
  const alternative = level !== 'system' && props.alternative === 'import' ? undefined : props.alternative;
  // What was typed for one account must not be sent for another.
  return <SignIn key={props.account} {...props} alternative={alternative} />;
}

const withoutCredentials: EnteredSignIn = { urls: [], credentials: { kind: 'anonymous' }, inboxPrefix: null };

function SignIn({ account, alternative, onConnected, isMain = false, children }: AccountSignInProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { connect } = useAccountCalls();
  const report = useAccountAccess();
  const accountName = useAccountNames()(account);
  const shown = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  // Until it is known, the one button could replace a user's connection.
  if (report === null && !isOpen) return null;
  const reach = report?.accounts.find(({ id }) => id === account);
  const route = reach && routeOf(reach);
  const hasConnection = Boolean(reach?.own);
  const offersAnonymous = isDefaultAccount(account) && !hasConnection;
  const name = nameInWidth(accountName, 24);
  const Buttons = isMain ? InFooter : Fragment;

  const signIn = async (entered: EnteredSignIn) => {
    setBusy(true);
    setProblem(null);
    const answer = await connect({ ...entered, account });
    setBusy(false);
    // `aborted`: the user chose not to interrupt the tasks on the existing connection.
    if (!answer.ok && answer.error.code === 'aborted') return;
    setOpen(!answer.ok);
    if (!answer.ok) setProblem(describeSignInError(t, answer.error, entered.credentials.kind));
    else if (shown.current !== null) onConnected?.();
  };
  const cancel = () => {
    setOpen(false);
    setProblem(null);
  };

  return (
    <div ref={shown} className="flex w-full flex-wrap gap-2 empty:hidden" data-testid="account-sign-in">
      {isOpen ? (
        <AccountForm
          name={accountName}
          isBusy={isBusy}
          problem={problem}
          onSubmit={(entered) => void signIn(entered)}
          onCancel={cancel}
        />
      ) : (
        <>
          <Buttons>
            {offersAnonymous && (
              <Button
                look="primary"
                refused={isBusy ? t('connect:connecting') : undefined}
                onClick={() => void signIn(withoutCredentials)}
              >
                {t('access:addAnonymous', { name })}
              </Button>
            )}
            {(!offersAnonymous || alternative === 'credentials') && (
              <Button look={isMain && !offersAnonymous ? 'primary' : 'normal'} onClick={() => setOpen(true)}>
                {t(hasConnection ? 'access:replace' : 'access:add', { name })}
              </Button>
            )}
          </Buttons>
          {alternative === 'import' && route?.kind === 'none' && route.reason === 'notImported' && (
            <ButtonLink look="quiet" href={paths.access(cluster, { account })}>
              {t('access:importInstead')}
            </ButtonLink>
          )}
          {children}
          {offersAnonymous && <p className="type-small w-full text-text-2">{t('access:anonymousLasts')}</p>}
        </>
      )}
    </div>
  );
}
