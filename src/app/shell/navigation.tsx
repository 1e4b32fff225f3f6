import { clsx } from 'clsx';
import { Menu } from 'lucide-react';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStaleness } from '#state/engine/use-engine-state.ts';
import { useContextLabel } from '#state/service/served-cluster.ts';
import { useChosenRange } from '#state/use-time-range.ts';
import { formatCount } from '#text/format.ts';
import { paths, withRange } from '#text/paths.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { ClusterLabel } from '#widgets/cluster-label.tsx';
import { Name } from '#widgets/name.tsx';
import { LazyClusterSwitch } from '#app/clusters/lazy-parts.tsx';
import { Brand } from './logo.tsx';
import type { NavItem } from './nav.ts';
import { useRouteInfo, type ScreenName } from './route-info.ts';
import { useScreens } from './use-screens.ts';
import { useWorstState } from './use-worst-state.ts';
import { UserMenu } from './user-menu.tsx';

/** Side navigation for wide screens. In a low window, everything below the brand scrolls. */
export function Sidebar({ cluster }: { readonly cluster: string }) {
  const { t } = useTranslation();
  const { groups } = useScreens();
  return (
    <div className="hidden w-52 shrink-0 flex-col border-r border-line bg-sidebar md:flex">
      <a href={paths.overview(cluster)} className="flex h-12 shrink-0 items-center px-4 text-text">
        <Brand />
      </a>
      <div className="relative flex min-h-0 flex-1 flex-col overflow-y-auto">
        <ClusterName cluster={cluster} />
        <NavList label={t('shell:navigation')} cluster={cluster} groups={groups} rowClass="h-7" />
        <UserMenu className="mt-auto p-2" />
      </div>
    </div>
  );
}

const tabClass = (isCurrent: boolean) =>
  clsx(
    'type-small relative flex min-w-0 flex-1 flex-col items-center justify-center gap-0.5 focus-visible:focus-ring-inset low:[&>svg]:hidden',
    isCurrent ? 'text-text shadow-[inset_0_2px_var(--accent)] [&>svg]:text-accent' : 'text-text-2',
  );

/** Bottom navigation for phones. The last tab opens the screens that have none. */
export function BottomBar({ cluster, onMenu }: { readonly cluster: string; readonly onMenu: () => void }) {
  const { t } = useTranslation();
  const here = useRouteInfo().screen;
  const { phoneTabs } = useScreens();
  const isUnderMore = here !== null && phoneTabs.every(({ screen }) => screen !== here);
  return (
    <nav
      aria-label={t('shell:navigation')}
      className="flex h-14 shrink-0 border-t border-line bg-panel md:hidden low:h-8"
    >
      {phoneTabs.map(({ screen, icon: Icon, href }) => (
        <a
          key={screen}
          href={href(cluster)}
          aria-current={screen === here ? 'page' : undefined}
          className={tabClass(screen === here)}
        >
          <Icon size={18} strokeWidth={1.75} aria-hidden />
          <span className="max-w-full truncate">{t(`shell:tab.${screen}`)}</span>
          {screen === 'overview' && <ProblemBadge className="absolute top-1.5 left-[calc(50%+0.75rem)] low:-top-1.5" />}
        </a>
      ))}
      <button
        type="button"
        aria-haspopup="dialog"
        aria-current={isUnderMore ? 'true' : undefined}
        onClick={onMenu}
        className={tabClass(isUnderMore)}
      >
        <Menu size={18} strokeWidth={1.75} aria-hidden />
        {t('shell:more')}
      </button>
    </nav>
  );
}

function ClusterName({ cluster }: { readonly cluster: string }) {
  const { t } = useTranslation();
  const name = useCluster()?.name ?? cluster;
  const { mark } = useWorstState();
  const hasOthers = useContextLabel() !== null;
  return hasOthers ? (
    <div className="px-2 pt-1">
      <LazyClusterSwitch isCompact={false} />
    </div>
  ) : (
    <p className="type-strong flex h-9 shrink-0 items-center gap-2 px-4">
      <Mark tone={mark} label={t(`shell:worst.${mark}`)} className="mr-[5.5px] ml-[1.5px]" />
      <Name text={name} among="cluster" />
      <ClusterLabel />
    </p>
  );
}

export interface NavListProps {
  readonly label: string;
  readonly cluster: string;
  readonly groups: readonly (readonly NavItem[])[];
  readonly rowClass: string;
  readonly onFollow?: () => void;
}

/** These take over the time range of the page that is left. */
const withTime: readonly ScreenName[] = ['overview', 'servers', 'lag', 'activity'];

/** Links to screens, each with its count, in groups. */
export function NavList({ label, cluster, groups, rowClass, onFollow }: NavListProps) {
  const isStale = useStaleness() !== null;
  const row = useCluster();
  const here = useRouteInfo().screen;
  const { nameOf } = useScreens();
  const range = useChosenRange();
  return (
    <nav aria-label={label} className="px-2">
      {groups.map((group) => (
        <div key={group[0]?.screen} className="py-1.5">
          {group.map(({ screen, icon: Icon, href, count }) => (
            <a
              key={screen}
              href={withRange(href(cluster), withTime.includes(screen) && screen !== here ? range : null)}
              aria-current={screen === here ? 'page' : undefined}
              onClick={onFollow}
              className={clsx(
                'flex items-center gap-3 rounded-control px-2 focus-visible:focus-ring-inset',
                rowClass,
                screen === here ? 'bg-text/7 font-medium text-text [&>svg]:text-accent' : 'text-text-2 hover:text-text',
              )}
            >
              <Icon size={15} strokeWidth={1.75} aria-hidden className="shrink-0" />
              <span className="mr-auto truncate">{nameOf(screen)}</span>
              {screen === 'overview' && <ProblemBadge />}
              {count !== undefined && row !== null && (
                <span className="type-small text-text-3">{isStale ? formatCount(null) : count(row)}</span>
              )}
            </a>
          ))}
        </div>
      ))}
    </nav>
  );
}

/** The worst state and the number of open problems. Nothing while all is well. */
export function ProblemBadge({ className }: { readonly className?: string }) {
  const { t } = useTranslation();
  const { mark: worst, problems } = useWorstState();
  const count = problems === 0 ? null : problems;
  // Early warnings leave the cluster healthy.
  const mark = worst === 'ok' && count !== null ? 'busy' : worst;
  if (mark === 'ok') return null;
  return (
    <span
      role="img"
      aria-label={count === null ? t(`shell:worst.${mark}`) : t('shell:openProblems', { count })}
      className={clsx('type-small flex items-center gap-1', toneText[mark], className)}
    >
      <Mark tone={mark} />
      {count !== null && formatCount(count)}
    </span>
  );
}
