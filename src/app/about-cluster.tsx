import type { ComponentType, ReactNode } from 'react';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { useTenant } from '#state/sign-in/use-tenant.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { useTranslation } from '#ui/translate.ts';
import { MoreAccessLink } from '#widgets/coverage.tsx';

/** The route of a screen that has nothing to show of one account. `isForAccount`: it has, except to a tenant of a provider. */
export function aboutCluster(Screen: ComponentType, { isForAccount = false } = {}): () => ReactNode {
  return function ClusterScreen() {
    const { t } = useTranslation();
    const moreAccess = useMoreAccessHref();
    const hasProvider = moreAccess === null;
    if (useTenant() === null || (isForAccount && !hasProvider)) return <Screen />;
    return (
      <EmptyState
        title={t('shell:notForTenant.title')}
        action={hasProvider ? <a href="#/">{t('shell:notFound.action')}</a> : <MoreAccessLink href={moreAccess} />}
      >
        {t('shell:notForTenant.body')}
      </EmptyState>
    );
  };
}
