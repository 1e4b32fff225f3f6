import type { AccountId } from '#domain/base/ids.ts';
import { groupByApplication } from '#domain/cluster/model/applications.ts';
import { allOpenConnections, type Client } from '#domain/cluster/model/client-list.ts';
import type { StreamModel } from '#domain/cluster/model/cluster-model.ts';
import type { SubjectRoute } from '#domain/config/stream/subject-route.ts';
import { useAccountNames } from '#state/account/use-account-names.ts';
import { useClients } from '#state/cluster/use-usage.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { unknownText } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { paths } from '#text/paths.ts';
import { useTranslation } from '#ui/translate.ts';
import { useThrottled } from '#ui/use-throttled.ts';
import { addressOf } from '#widgets/clients/client-rows.ts';
import { Name } from '#widgets/name.tsx';
import { useHasOneAccount } from '#widgets/one-account.ts';

const maxNamed = 5;
const maxLookups = 4;
/** Each lookup asks every server, so not each key press may start one (ms). */
const typingPause = 1000;

interface SubscribersProps {
  readonly route: SubjectRoute;
  readonly account: AccountId | null;
  readonly streams: readonly StreamModel[];
}

/** The clients that subscribe to a subject, or to what their account maps it to. */
export function Subscribers({ route: { subject, mapped }, account, streams }: SubscribersProps) {
  const { t } = useTranslation();
  if (useThrottled(subject, typingPause) !== subject) return <span className="text-text-2">{t('ui:loading')}</span>;
  const isMappedEverywhere = mapped.size > 0 && streams.every((stream) => mapped.has(stream.account));
  const lookups = [
    ...(isMappedEverywhere ? [] : [{ account, subject }]),
    ...[...mapped].flatMap(([id, subjects]) => subjects.map((one) => ({ account: id, subject: one }))),
  ];
  return (
    <ul>
      {lookups.slice(0, maxLookups).map((lookup) => (
        <li key={JSON.stringify(lookup)} className="flex flex-wrap items-baseline gap-x-4">
          {mapped.size > 0 && <Name text={lookup.subject} className="type-mono" />}
          <Lookup {...lookup} mapped={mapped} />
        </li>
      ))}
      {lookups.length > maxLookups && <li className="text-text-2">{t('incidents:holdUp.partial')}</li>}
    </ul>
  );
}

function Lookup({
  account,
  subject,
  mapped,
}: Pick<SubjectRoute, 'subject' | 'mapped'> & Pick<SubscribersProps, 'account'>) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const nameOf = useAccountNames();
  const hasOneAccount = useHasOneAccount();
  const { value, failure } = useClients({ ...allOpenConnections, account, subject });
  if (failure !== null || value === null)
    return <span className="text-text-2">{t(failure === null ? 'ui:loading' : 'incidents:holdUp.unread')}</span>;
  const isMappedAway = (client: Client) => account === null && client.account !== null && mapped.has(client.account);
  const groups = groupByApplication(value.clients.filter((client) => !client.isOwn && !isMappedAway(client)));
  const names = groups.slice(0, maxNamed).map(({ name, clients }) => {
    const [first] = clients;
    const within = hasOneAccount || first.account === null ? '' : `${nameOf(first.account)} / `;
    const client = fullName(within + (name ?? first.user ?? addressOf(first) ?? unknownText));
    return clients.length > 1 ? t('streams:route.connections', { client, connections: clients.length }) : client;
  });
  const more = groups.length > maxNamed ? [t('incidents:more', { count: groups.length - maxNamed })] : [];
  return (
    <>
      {groups.length === 0 ? (
        <span>{t('streams:route.noSubscriber')}</span>
      ) : (
        <a href={paths.clients(cluster, { account: account ?? '', subject })} className="underline">
          {joinFacts([...names, ...more])}
        </a>
      )}
      {(value.isCut || value.unresponsive.length > 0) && (
        <span className="text-text-2">{t('incidents:holdUp.partial')}</span>
      )}
    </>
  );
}
