import { clsx } from 'clsx';
import { ChevronsUpDown } from 'lucide-react';
import { useId } from 'react';
import { labelledName, type ListedCluster } from '#domain/session/installation/served-clusters.ts';
import { useServedCluster, useClusterLabel } from '#state/service/served-cluster.ts';
import { useClusterList } from '#state/service/use-cluster-list.ts';
import { literal } from '#text/literal.ts';
import { joinFacts } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { NameScope, type NameReaders } from '#ui/names/name-scope.tsx';
import { Popover } from '#ui/popover.tsx';
import { toneText } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { ClusterLabel } from '#widgets/cluster-label.tsx';
import { Name } from '#widgets/name.tsx';
import { useWorstState } from '#app/shell/use-worst-state.ts';
import { ClusterLinks } from './cluster-links.tsx';
import { othersSummary } from './cluster-state.ts';

const clusterNames: NameReaders<ListedCluster> = { cluster: ({ label, name }) => labelledName(label, name) };

/** Names this cluster, sums up the others, and opens the list of all. `isCompact`: in one line instead of two. */
export function ClusterSwitch({ isCompact }: { readonly isCompact: boolean }) {
  const { t } = useTranslation();
  const note = useId();
  const own = useServedCluster()?.id;
  const name = useClusterLabel() ?? '';
  const { mark } = useWorstState();
  const { clusters, isStale } = useClusterList();
  const others = othersSummary(t, isStale ? [] : clusters.filter(({ id }) => id !== own));
  // A person may have a role in this one only.
  const isAlone = clusters.length === 1;
  return (
    <Popover
      label={t('clusters:title')}
      align="left"
      trigger={(props) => (
        <button
          type="button"
          {...props}
          aria-label={joinFacts([t('clusters:switch'), literal(name), t(`clusters:state.${mark}`)])}
          aria-describedby={isAlone ? undefined : note}
          className={clsx(
            'grid w-full items-center gap-x-2.5 gap-y-1 rounded-control px-2 py-1.5 text-left hover:bg-raised',
            isCompact ? 'grid-cols-[auto_minmax(0,1fr)_fit-content(50%)_auto]' : 'grid-cols-[auto_minmax(0,1fr)_auto]',
          )}
        >
          <Mark tone={mark} />
          <NameScope rows={clusters} names={clusterNames}>
            <span className="flex min-w-0 flex-wrap items-center gap-x-2">
              <Name text={name} among="cluster" className="type-strong" />
              <ClusterLabel />
            </span>
          </NameScope>
          <ChevronsUpDown size={14} aria-hidden className="-col-end-1 row-start-1 text-text-2" />
          <span
            id={note}
            hidden={isAlone}
            className={clsx(
              'type-small flex min-w-0 items-center gap-2.5',
              !isCompact && 'col-span-3',
              others.tone === 'ok' ? 'text-text-2' : toneText[others.tone],
            )}
          >
            <Mark tone={others.tone} />
            <span className="truncate">{others.text}</span>
          </span>
        </button>
      )}
    >
      {(close) => <ClusterLinks onFollow={close} />}
    </Popover>
  );
}
