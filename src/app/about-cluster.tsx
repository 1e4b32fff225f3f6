import type { ComponentType, ReactNode } from 'react';
import { useHasProvider, useTenant } from '../state/sign-in/use-tenant';
import { EmptyState } from '../ui/empty-state';
import { useTranslation } from '../ui/translate';
import { MoreAccessLink } from '../widgets/coverage';

/** The route of a screen that has nothing to show of one account. `isForAccount`: it has, except to a tenant of a provider. */
export function aboutCluster(Screen: ComponentType, { isForAccount = false } = {}): () => ReactNode {
  return function ClusterScreen() {
    const { t } = useTranslation();
    const hasProvider = useHasProvider();
    if (useTenant() === null || (isForAccount && !hasProvider)) return <Screen />;
    return (
      <EmptyState
        title={t('shell:notForTenant.title')}
        action={hasProvider ? <a href="#/">{t('shell:notFound.action')}</a> : <MoreAccessLink />}
      >
        {t('shell:notForTenant.body')}
      </EmptyState>
    );
  };
}
