import type { ServerName } from '#domain/base/ids.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { useTranslation } from '#ui/translate.ts';
import { SpreadButton } from '#flows/spread/spread-button.tsx';

export function MaintenanceLink({ server }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  return <ButtonLink href={paths.maintenance(key, server)}>{t('maintenance:link')}</ButtonLink>;
}

/** Actions that apply to all servers, one at a time. */
export function FleetActions() {
  const { t } = useTranslation();
  const key = useClusterKey();
  return (
    <>
      <SpreadButton />
      <ButtonLink href={paths.rollingRestart(key)}>{t('maintenance:restart.link')}</ButtonLink>
    </>
  );
}
