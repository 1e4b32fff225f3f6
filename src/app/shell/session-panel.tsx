import { clsx } from 'clsx';
import { LogOut, Moon, Sun } from 'lucide-react';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useEngine } from '#state/engine/engine-context.tsx';
import { useStatus } from '#state/engine/use-engine-state.ts';
import { useConnect } from '#state/sign-in/use-connect.ts';
import { useMissingRole, usePerson } from '#state/sign-in/use-person.ts';
import { useHasProvider, useTenant } from '#state/sign-in/use-tenant.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { IconButton } from '#ui/button.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Name } from '#widgets/name.tsx';
import { ServiceSignOut } from '#app/service/service-sign-out.tsx';
import { Freshness } from './freshness.tsx';
import { LanguageSwitch } from './language-switch.tsx';
import { useTheme } from './theme.ts';

/** Shows data freshness, the signed-in user and the connected server, with theme and sign-out buttons. */
export function SessionPanel({ className }: { readonly className?: string }) {
  const { t } = useTranslation();
  const isService = useEngine().home === 'service';
  const isOnlyLooking = useMissingRole('runCommand') !== null;
  return (
    <div className={clsx('flex flex-col gap-1', className)}>
      <Freshness />
      <SignedInPerson />
      {isOnlyLooking && <p className="type-small text-text-2">{t('shell:noFlow.title')}</p>}
      <SignedInUser />
      {isService && <p className="type-small text-text-3">{t('service:inUse')}</p>}
      <div className="mt-1 flex flex-wrap items-center gap-1">
        <ThemeSwitch />
        <LanguageSwitch />
        {!isService ? <DisconnectButton /> : <ServiceSignOut />}
      </div>
    </div>
  );
}

function SignedInPerson() {
  const { t } = useTranslation();
  const person = usePerson();
  if (person === null) return null;
  return (
    <p data-testid="person" data-role={person.role} className="type-small flex gap-1">
      <Name text={person.name} among="user" />
      <span className="shrink-0 text-text-2"> · {t(`shell:role.${person.role}`)}</span>
    </p>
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

function ThemeSwitch() {
  const { t } = useTranslation();
  const [theme, choose] = useTheme();
  const other = theme === 'dark' ? 'light' : 'dark';
  return (
    <IconButton
      label={other === 'light' ? t('shell:theme.toLight') : t('shell:theme.toDark')}
      onClick={() => {
        choose(other);
      }}
    >
      {other === 'light' ? <Sun size={15} aria-hidden /> : <Moon size={15} aria-hidden />}
    </IconButton>
  );
}

function DisconnectButton() {
  const { t } = useTranslation();
  const { disconnect } = useConnect();
  return (
    <IconButton label={t('shell:disconnect')} onClick={() => void disconnect()}>
      <LogOut size={15} aria-hidden />
    </IconButton>
  );
}
