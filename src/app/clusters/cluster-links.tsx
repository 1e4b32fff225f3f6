import { clsx } from 'clsx';
import type { KeyboardEvent, MouseEvent } from 'react';
import { leaveFor } from '#state/actions/work-in-progress.ts';
import { useServedCluster } from '#state/service/served-cluster.ts';
import { useClusterList } from '#state/service/use-cluster-list.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { LabelChip } from '#widgets/cluster-label.tsx';
import { useRouteInfo } from '#app/shell/route-info.ts';
import { stateWord } from './cluster-state.ts';
import { switchTarget } from './switch-target.ts';

/** A link to each of the service's clusters, with its state. `onFollow`: one of them was chosen. */
export function ClusterLinks({ onFollow }: { readonly onFollow?: () => void }) {
  const { t } = useTranslation();
  const { clusters, isStale } = useClusterList();
  const own = useServedCluster()?.id;
  const place = useRouteInfo();
  const follow = (event: MouseEvent<HTMLAnchorElement>, isOwn: boolean) => {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    onFollow?.();
    if (!isOwn) void leaveFor(event.currentTarget.href);
  };
  return (
    <nav aria-label={t('clusters:title')} onKeyDown={moveFocus}>
      {clusters.map((cluster) => {
        const { id, label, colouredLabel, name, mark, problems } = cluster;
        const count = problems === null || problems === 0 ? [] : [t('shell:openProblems', { count: problems })];
        return (
          <a
            key={id}
            // React's `autoFocus` acts before a popover is shown, and not on links.
            ref={(link) => void link?.toggleAttribute('autofocus', id === own && onFollow !== undefined)}
            href={switchTarget(cluster, place)}
            aria-current={id === own ? 'true' : undefined}
            data-state={mark}
            onClick={(event) => follow(event, id === own)}
            className={clsx(
              'grid grid-cols-[auto_1fr] items-center gap-x-2.5 rounded-control px-2.5 py-1.5 text-text hover:bg-raised focus-visible:focus-ring-inset',
              id === own && 'bg-raised shadow-[inset_2px_0_var(--accent)]',
            )}
          >
            <Mark tone={mark} />
            <span className="min-w-0 wrap-anywhere">
              <span className="type-strong">{literal(label)}</span>{' '}
              {name !== null && name !== label && <span className="text-text-2">{literal(name)}</span>}{' '}
              {colouredLabel && <LabelChip label={colouredLabel} />}
            </span>{' '}
            <span className={clsx('type-small col-start-2', mark === 'ok' ? 'text-text-2' : toneText[mark])}>
              {joinFacts([stateWord(t, cluster, isStale), ...count])}
            </span>
          </a>
        );
      })}
      {isStale && clusters.length > 0 && <p className="type-small px-2.5 py-1.5 text-text-2">{t('clusters:stale')}</p>}
    </nav>
  );
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const links = [...event.currentTarget.querySelectorAll('a')];
  const at = links.findIndex((link) => link === document.activeElement);
  const targets: Readonly<Record<string, number>> = { ArrowDown: at + 1, ArrowUp: at - 1, Home: 0, End: -1 };
  const to = targets[event.key];
  if (to === undefined) return;
  event.preventDefault();
  links.at(to % links.length)?.focus();
}
