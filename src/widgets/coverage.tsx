import { useAccountNames } from '../state/account/use-account-names';
import { useCluster } from '../state/cluster/use-rows';
import { useLevel } from '../state/sign-in/use-level';
import { useHasProvider, useTenant } from '../state/sign-in/use-tenant';
import { useClusterKey } from '../state/use-page-search';
import { literal } from '../text/literal';
import { paths } from '../text/paths';
import { useTranslation } from '../ui/translate';

/** Leads to the one place that says what more access would bring. */
export function MoreAccessLink() {
  const { t } = useTranslation();
  const key = useClusterKey();
  if (useHasProvider()) return null;
  return (
    <a href={paths.access(key)} className="whitespace-nowrap text-accent underline">
      {t('model:coverage.more')}
    </a>
  );
}

/** What the verdict covers. `null`: everything that this page is about. */
export function useCoverage(): string | null {
  const { t } = useTranslation();
  const level = useLevel();
  const tenant = useTenant();
  const nameOf = useAccountNames();
  if (useHasProvider() || level === 'system') return null;
  return tenant === null
    ? t('model:coverage.monitoring')
    : t('model:coverage.account', { account: literal(nameOf(tenant)) });
}

/** Says so if lag is the leaders' word. */
export function LagSourceNote() {
  const { t } = useTranslation();
  if (useCluster()?.summary.listing === undefined) return null;
  return (
    <p data-testid="lag-source" className="type-small text-text-2">
      {t('model:coverage.lag')} <MoreAccessLink />
    </p>
  );
}
