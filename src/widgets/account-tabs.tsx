import { LinkTabs } from '#ui/link-tabs.tsx';
import { useTranslation } from '#ui/translate.ts';

const tabs = ['usage', 'access'] as const;
type Tab = (typeof tabs)[number];

/** The screens under Accounts. */
export function AccountTabs({
  current,
  hrefs,
}: {
  readonly current: Tab;
  readonly hrefs: Readonly<Record<Tab, string>>;
}) {
  const { t } = useTranslation();
  return (
    <LinkTabs
      label={t('accounts:views')}
      current={current}
      tabs={tabs.map((id) => ({ id, label: t(`accounts:view.${id}`), href: hrefs[id] }))}
    />
  );
}
