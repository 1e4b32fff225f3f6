import { clsx } from 'clsx';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useTranslation } from '#ui/translate.ts';
import { ProblemBadge } from '#app/shell/navigation.tsx';
import { useRouteInfo } from '#app/shell/route-info.ts';
import { useScreens } from '#app/shell/use-screens.ts';

/** A row of links, because a host has a sidebar of its own. */
export function FrameTabs() {
  const { t } = useTranslation();
  const cluster = useCluster()?.key ?? '';
  const here = useRouteInfo().screen;
  const { groups, nameOf } = useScreens();
  return (
    <nav
      aria-label={t('shell:navigation')}
      className="flex shrink-0 flex-wrap gap-x-4 px-3 shadow-[inset_0_-1px_var(--line)] sm:px-5"
    >
      {groups.flat().map(({ screen, href }) => (
        <a
          key={screen}
          href={href(cluster)}
          aria-current={screen === here ? 'page' : undefined}
          className={clsx(
            'flex h-8 items-center gap-2 border-b-2 focus-visible:focus-ring-inset sm:h-10',
            screen === here ? 'border-accent text-text' : 'border-transparent text-text-2 hover:text-text',
          )}
        >
          {nameOf(screen)}
          {screen === 'overview' && <ProblemBadge />}
        </a>
      ))}
    </nav>
  );
}
