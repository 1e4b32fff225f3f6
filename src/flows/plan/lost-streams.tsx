import type { Effect } from '#domain/actions/commands/command.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useTranslation } from '#ui/translate.ts';
import { AccountPrefix } from '#widgets/account-prefix.tsx';
import { Name } from '#widgets/name.tsx';
import { MissingAccess } from '#flows/access/missing-access.tsx';

/** Names each stream that goes with a server, so that nobody accepts a loss of data on a count alone. */
export function LostStreams({ effect }: { readonly effect: Extract<Effect, { kind: 'serverGoes' }> }) {
  const { t } = useTranslation();
  const unread = (useCluster()?.accounts ?? []).filter(
    ({ name, access }) => access === 'none' && effect.unknownAccounts.includes(name),
  );
  return (
    <>
      <ul data-testid="lost-streams" className="max-h-60 overflow-y-auto border-l-2 border-crit pl-3 empty:hidden">
        {effect.lost.map(({ account, name, unplaced }) => (
          <li key={`${account}\n${name}`}>
            <AccountPrefix name={account} />
            <Name text={name} className="type-strong" />
            {unplaced && <span className="text-text-2"> · {t('effects:unplaced')}</span>}
          </li>
        ))}
      </ul>
      <MissingAccess accounts={unread.map(({ id }) => id)} />
    </>
  );
}
