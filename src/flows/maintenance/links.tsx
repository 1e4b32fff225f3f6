import type { ServerName } from '../../domain/base/ids';
import { useClusterKey } from '../../state/use-page-search';
import { paths } from '../../text/paths';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';
import { SpreadButton } from '../spread/spread-button';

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
