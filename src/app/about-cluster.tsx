import type { ComponentType, ReactNode } from 'react';
import { useTenant } from '../state/sign-in/use-tenant';
import { EmptyState } from '../ui/empty-state';
import { useTranslation } from '../ui/translate';

/** The route of a screen that has nothing to show of one account. A tenant is told so. */
export function aboutCluster(Screen: ComponentType): () => ReactNode {
  return function ClusterScreen() {
    const { t } = useTranslation();
    if (useTenant() === null) return <Screen />;
    return (
      <EmptyState title={t('shell:notForTenant.title')} action={<a href="#/">{t('shell:notFound.action')}</a>}>
        {t('shell:notForTenant.body')}
      </EmptyState>
    );
  };
}
