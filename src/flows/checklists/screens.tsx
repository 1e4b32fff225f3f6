import { lazy } from 'react';
import type { ServerName } from '../../domain/base/ids';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { ButtonLink } from '../../ui/button';
import { useTranslation } from '../../ui/translate';

/** Screens for checklists that span several actions. */
export const DecommissionScreen = lazy(async () => ({
  default: (await import('./decommission-page')).DecommissionPage,
}));
export const RestartScreen = lazy(async () => ({ default: (await import('./restart-page')).RestartPage }));

/** Links to a server's decommission checklist. */
export function DecommissionLink({ server }: { readonly server: ServerName }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  return <ButtonLink href={paths.takeOut(key, server)}>{t('checks:decommission.link')}</ButtonLink>;
}

/** Actions that apply to all servers, one at a time. */
export function FleetActions() {
  const { t } = useTranslation();
  const key = useClusterKey();
  return <ButtonLink href={paths.rollingRestart(key)}>{t('checks:restart.link')}</ButtonLink>;
}
