import { useCluster, useServers } from '#state/cluster/use-rows.ts';
import { useLevel } from '#state/sign-in/use-level.ts';
import { useMayRun } from '#state/sign-in/use-person.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';

interface ReplaceLinkProps {
  /** Its name or, if that is unknown, its peer id. */
  readonly server: string;
  /** `false` where the page is about this server alone. */
  readonly isNamed?: boolean;
  readonly look?: 'normal' | 'primary';
}

/** Leads to the replacement of a server that is down. */
export function ReplaceLink({ server, isNamed = true, look = 'normal' }: ReplaceLinkProps) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const level = useLevel();
  const known = useServers().rows.find(({ name }) => name === server);
  const metas = useCluster()?.metas ?? [];
  const isClustered =
    known === undefined || (known.jetstream !== false && metas.some(({ domain }) => domain === known.domain));
  if (!useMayRun('serverRemove') || level === 'account' || !isClustered) return null;
  return (
    <ButtonLink look={look} href={paths.replace(key, server)}>
      {isNamed ? t('replace:linkNamed', { server: nameInWidth(server, 24) }) : t('replace:link')}
    </ButtonLink>
  );
}
