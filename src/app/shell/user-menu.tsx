import { CircleUser, Ellipsis, LogOut, Moon, Sun } from 'lucide-react';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useConnect } from '#state/sign-in/use-connect.ts';
import { useMissingRole, usePerson } from '#state/sign-in/use-person.ts';
import { useHasProvider, useTenant } from '#state/sign-in/use-tenant.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Message } from '#ui/message.tsx';
import { Popover } from '#ui/popover.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { useServiceSignOut } from '#app/service/service-sign-out.tsx';
import { LanguageSwitch } from './language-switch.tsx';
import { useTheme } from './theme.ts';

const row =
  'flex h-8 w-full items-center gap-3 rounded-control px-2 text-text-2 hover:bg-raised hover:text-text pointer-coarse:h-10';

/** Names who is signed in. Opens the details of the session, the theme, the language and the way out. */
export function UserMenu({ className }: { readonly className?: string }) {
  const { t } = useTranslation();
  const isService = useEngine().home === 'service';
  const isOnlyLooking = useMissingRole('runCommand') !== null;
  const [theme, choose] = useTheme();
  const { disconnect } = useConnect();
  const { signOut, failure } = useServiceSignOut();
  return (
    <div className={className}>
      {failure}
      <Popover
        label={t('shell:userMenu')}
        align="left"
        trigger={(attributes) => (
          <button type="button" {...attributes} data-testid="user-menu" title={t('shell:userMenu')} className={row}>
            <CircleUser size={15} strokeWidth={1.75} aria-hidden className="shrink-0" />
            <SignedInName />
            <Ellipsis size={15} aria-hidden className="ml-auto shrink-0" />
          </button>
        )}
      >
        {(close) => (
          <>
            <div className="type-small mb-1 flex flex-col gap-1 border-b border-line px-2 pt-1.5 pb-2 text-text-2">
              <SignedInUser />
              {isService && <p>{t('service:inUse')}</p>}
              {isOnlyLooking && <p>{t('shell:noFlow.title')}</p>}
            </div>
            <button type="button" className={row} onClick={() => choose(theme === 'dark' ? 'light' : 'dark')}>
              {theme === 'dark' ? <Sun size={15} aria-hidden /> : <Moon size={15} aria-hidden />}
              {t(theme === 'dark' ? 'shell:theme.toLight' : 'shell:theme.toDark')}
            </button>
            <LanguageSwitch />
            <button
              type="button"
              className={row}
              onClick={() => {
                // First, so that a question returns the focus to the menu's button.
                close();
                void (isService ? signOut() : disconnect());
              }}
            >
              <LogOut size={15} aria-hidden />
              {t(isService ? 'service:signOut' : 'shell:disconnect')}
            </button>
          </>
        )}
      </Popover>
    </div>
  );
}

/** The person if the service knows one, and otherwise the NATS user. */
function SignedInName() {
  const { t } = useTranslation();
  const person = usePerson();
  const identity = useStatus()?.identity;
  if (person === null)
    return <Name text={identity?.userName ?? identity?.user ?? t('shell:unknownUser')} among="user" />;
  return (
    <span data-testid="person" data-role={person.role} className="flex min-w-0 items-baseline gap-1">
      <Name text={person.name} among="user" />
      <span className="type-small shrink-0 text-text-3"> · {t(`shell:role.${person.role}`)}</span>
    </span>
  );
}

function SignedInUser() {
  const { t } = useTranslation();
  const status = useStatus();
  const identity = status?.identity ?? null;
  const tenant = useTenant();
  const hasProvider = useHasProvider();
  const nameOf = useAccountNames();
  // The service's NATS user is not the tenant's.
  if (tenant !== null && (hasProvider || !identity?.user))
    return <Name text={nameOf(tenant)} among="account" className="type-small text-text-2" />;
  if (identity?.role === 'monitor') {
    const facts = [literal(identity.userName ?? identity.user ?? ''), t('model:coverage.ports')];
    return <p className="type-small truncate text-text-2">{joinFacts(facts)}</p>;
  }
  const describeUser = (who: string | undefined, account: string | null | undefined) =>
    who === undefined
      ? t('shell:unknownUser')
      : joinFacts([literal(who), account == null ? t('shell:unknownAccount') : literal(account)]);
  const who = identity?.user ?? identity?.role;
  const text = describeUser(identity?.userName ?? who, identity?.accountName ?? identity?.account);
  const via = status?.connectedTo ?? null;
  return (
    <p className="type-small flex flex-wrap gap-x-1 text-text-2">
      <span className="truncate" title={describeUser(who, identity?.account)}>
        {text}
      </span>{' '}
      {via !== null && (
        <span className="flex min-w-0 whitespace-pre text-text-3">
          <Message id="shell:viaServer" elements={{ server: <Name text={via} among="server" /> }} />
        </span>
      )}
    </p>
  );
}
