import { useCluster, useServers } from '../../state/cluster/use-rows';
import { useLevel } from '../../state/sign-in/use-level';
import { useMayRun } from '../../state/sign-in/use-person';
import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { nameInWidth } from '../../widgets/text-width';

interface ReplaceLinkProps {
  /** Its name or, if that is unknown, its peer id. */
  readonly server: string;
  /** `false` where the page is about this server alone. */
  readonly isNamed?: boolean;
}

/** Leads to the replacement of a server that is down. */
export function ReplaceLink({ server, isNamed = true }: ReplaceLinkProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const level = useLevel();
  const known = useServers().rows.find(({ name }) => name === server);
  const metas = useCluster()?.metas ?? [];
  const isClustered =
    known === undefined || (known.jetstream !== false && metas.some(({ domain }) => domain === known.domain));
  if (!useMayRun('serverRemove') || level === 'account' || !isClustered) return null;
  return (
    <ButtonLink href={paths.replace(key, server)}>
      {isNamed ? t('replace:linkNamed', { server: nameInWidth(server, 24) }) : t('replace:link')}
    </ButtonLink>
  );
}
