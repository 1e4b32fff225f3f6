import { streamPlace } from '#domain/base/ids.ts';
import { groupByApplication, type ClientGroup } from '#domain/cluster/model/applications.ts';
import { allOpenConnections, type Client } from '#domain/cluster/model/client-list.ts';
import type { ConsumerModel } from '#domain/cluster/model/cluster-model.ts';
import { likelyPullers, mismatchedGroups } from '#domain/cluster/model/likely-workers.ts';
import type { ReportedConsumerConfig } from '#domain/replies/jsz.ts';
import { useClients } from '#state/cluster/use-usage.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatList, joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { addressOf, libraryOf } from '#widgets/clients/client-rows.ts';

const maxNamed = 3;

interface WorkersProps {
  readonly consumer: ConsumerModel;
  readonly config: ReportedConsumerConfig;
}

/** The subscribers of a push consumer, or the clients that may be pulling. */
export function Workers({ consumer, config }: WorkersProps) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { account } = streamPlace(consumer.stream);
  const subject = config.deliverSubject;
  const isUnbound = subject !== null && !consumer.pushBound;
  const { value, failure } = useClients({
    ...allOpenConnections,
    account,
    subject,
    ...(isUnbound && { withGroups: true }),
  });
  if (failure !== null) return <p className="text-text-2">{t('incidents:holdUp.unread')}</p>;
  if (value === null) return <p className="text-text-2">{t('ui:loading')}</p>;
  const groups = subject === null ? likelyPullers(value.clients, consumer.name) : groupByApplication(value.clients);
  const kind = subject === null ? 'pullers' : 'subscribers';
  return (
    <>
      {isUnbound && <GroupMismatch clients={value.clients} config={config} />}
      <p className="text-text-2">{t(groups.length === 0 ? 'incidents:holdUp.nobody' : `incidents:holdUp.${kind}`)}</p>
      <ul className="empty:hidden">
        {groups.slice(0, maxNamed).map((group) => (
          <li key={group.key}>{groupText(group)}</li>
        ))}
        {groups.length > maxNamed && <li>{t('incidents:more', { count: groups.length - maxNamed })}</li>}
      </ul>
      {(value.isCut || value.unresponsive.length > 0) && <p className="text-text-2">{t('incidents:holdUp.partial')}</p>}
      <ButtonLink size="small" href={paths.clients(cluster, { account, subject: subject ?? '' })}>
        {t('incidents:holdUp.clients')}
      </ButtonLink>
    </>
  );
}

function groupText({ name, clients: [first, ...others] }: ClientGroup): string {
  const facts = [name ?? first.user, libraryOf(first), others.length === 0 ? addressOf(first) : null];
  return joinFacts(facts.filter((fact) => fact !== null).map(literal));
}

function GroupMismatch({ clients, config }: Pick<WorkersProps, 'config'> & { readonly clients: readonly Client[] }) {
  const { t } = useTranslation();
  const setting = config.other['deliver_group'];
  const own = typeof setting === 'string' ? setting : '';
  const named = (group: string) => (group === '' ? t('incidents:holdUp.noGroup') : literal(group));
  const groups = mismatchedGroups(clients, own).slice(0, maxNamed).map(named);
  if (groups.length === 0) return null;
  return (
    <p className="type-strong">
      {t('incidents:holdUp.mismatch', { own: named(own), groups: formatList(groups, 'comma') })}
    </p>
  );
}
