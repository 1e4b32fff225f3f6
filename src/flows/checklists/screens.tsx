import { lazy } from 'react';
import type { ServerName } from '../../domain/base/ids';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

const MaintenanceScreen = lazy(async () => ({ default: (await import('./maintenance-page')).MaintenancePage }));

/** The address of a server's page stands for a removal unless it names another mode. */
export function DecommissionScreen({ server }: { readonly server: ServerName }) {
  return <MaintenanceScreen server={server} defaultMode="remove" />;
}

export function RestartScreen() {
  return <MaintenanceScreen server={null} defaultMode="restart" />;
}

export function MaintenanceLink({ server }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  return <ButtonLink href={paths.takeOut(key, server, { mode: 'restart' })}>{t('checks:link')}</ButtonLink>;
}

/** Actions that apply to all servers, one at a time. */
export function FleetActions() {
  const { t } = useTranslation();
  const key = useClusterKey();
  return <ButtonLink href={paths.rollingRestart(key)}>{t('checks:restart.link')}</ButtonLink>;
}
