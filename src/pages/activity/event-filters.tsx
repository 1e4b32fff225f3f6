import { X } from 'lucide-react';
import { activityGroups } from '#domain/actions/audit/activity.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { usePageSearch } from '#state/use-page-search.ts';
import { useTimeRange } from '#state/use-time-range.ts';
import { Button } from '#ui/button.tsx';
import { Select } from '#ui/field.tsx';
import { FilterField } from '#ui/filter-field.tsx';
import { useTranslation } from '#ui/translate.ts';
import { AccountFilter } from '#widgets/account-filter.tsx';
import { nameInWidth } from '#widgets/text-width.ts';
import { RangeSwitch } from '#widgets/trends/range-switch.tsx';
import { eventSearch, noThing, thingOf } from './event-search.ts';

/** The controls that narrow the list of events. */
export function EventFilters() {
  const { t } = useTranslation();
  const cluster = useCluster();
  const [search, set] = usePageSearch(eventSearch);
  const groups = activityGroups.filter((group) => group !== 'logins' || cluster?.tenant === undefined);
  const time = useTimeRange(null);
  const thing = thingOf(search);
  return (
    <>
      {thing !== null && (
        <Button data-testid="activity-of" aria-pressed onClick={() => set(noThing)}>
          {t(`activity:of.${thing.kind}`, { name: nameInWidth(thing.name, 24) })}
          <X size={14} aria-hidden />
        </Button>
      )}
      <RangeSwitch {...time} offersAll />
      <FilterField label={t('activity:filter')} value={search.filter} onValue={(filter) => set({ filter })} />
      <Select
        label={t('activity:group')}
        labelHidden
        value={search.kind}
        options={[
          { value: '' as const, label: t('activity:groups.all') },
          ...groups.map((value) => ({ value, label: t(`activity:groups.${value}`) })),
        ]}
        onValue={(kind) => set({ kind })}
      />
      <AccountFilter
        cluster={cluster}
        value={search.account}
        // A stream of the same name in another account is another stream.
        onValue={(account) => set({ ...noThing, server: search.server, account })}
      />
    </>
  );
}
