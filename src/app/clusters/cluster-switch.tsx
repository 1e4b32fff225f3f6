import { clsx } from 'clsx';
import { ChevronDown } from 'lucide-react';
import { useId } from 'react';
import { useStore } from 'zustand';
import { servedCluster, useClusterLabel } from '../../state/served-cluster';
import { useClusterList } from '../../state/use-cluster-list';
import { joinFacts, withLabel } from '../../ui/locale';
import { Mark } from '../../ui/mark';
import { Popover } from '../../ui/popover';
import { toneText, type Tone } from '../../ui/tone';
import { useTranslation } from '../../ui/translate';
import { literal } from '../../widgets/literal';
import { useWorstState } from '../shell/use-worst-state';
import { ClusterLinks } from './cluster-links';
import { inTrouble, stateWord } from './cluster-state';

/** Names this cluster, says when another is in trouble, and opens the list of all. `isCompact`: one short line. */
export function ClusterSwitch({ isCompact }: { readonly isCompact: boolean }) {
  const { t } = useTranslation();
  const note = useId();
  const own = useStore(servedCluster);
  const name = literal(useClusterLabel() ?? '');
  const { mark } = useWorstState();
  const elsewhere = useElsewhere(own?.id);
  return (
    <Popover
      label={t('clusters:title')}
      align="left"
      className={isCompact ? 'min-w-0' : undefined}
      trigger={(props) => (
        <button
          type="button"
          {...props}
          data-testid="cluster-switch"
          data-elsewhere={elsewhere?.tone}
          aria-label={joinFacts([t('clusters:switch'), name, t(`clusters:state.${mark}`)])}
          aria-describedby={elsewhere === null ? undefined : note}
          className="flex w-full min-w-0 flex-col justify-center rounded-control border border-line-strong px-2.5 py-1.5 text-left hover:bg-raised"
        >
          <span className={clsx('flex w-full items-center', isCompact ? 'gap-1.5' : 'gap-2.5')}>
            <Mark tone={mark} />
            <span className="type-strong mr-auto truncate">{isCompact ? literal(own?.label ?? '') : name}</span>
            {isCompact && elsewhere !== null && (
              <span className={clsx('type-small flex items-center', toneText[elsewhere.tone])}>
                +<Mark tone={elsewhere.tone} size={10} />
              </span>
            )}
            <ChevronDown size={14} aria-hidden className="shrink-0 text-text-2" />
          </span>
          {elsewhere !== null && (
            <span
              id={note}
              hidden={isCompact}
              className={clsx(
                'type-small mt-1.5 flex w-full gap-2.5 border-t border-line pt-1.5',
                toneText[elsewhere.tone],
              )}
            >
              <Mark tone={elsewhere.tone} className="mt-0.5" />
              <span className="min-w-0 wrap-anywhere">{elsewhere.text}</span>
            </span>
          )}
        </button>
      )}
    >
      {(close) => <ClusterLinks onFollow={close} />}
    </Popover>
  );
}

/** What to say about the other clusters. `null`: nothing. */
function useElsewhere(own: string | undefined): { readonly tone: Tone; readonly text: string } | null {
  const { t } = useTranslation();
  const { clusters, isStale } = useClusterList();
  if (isStale) return { tone: 'unknown', text: t('clusters:othersUnknown') };
  const [worst, ...more] = inTrouble(clusters.filter(({ id }) => id !== own));
  if (worst === undefined) return null;
  const rest = more.length === 0 ? [] : [t('clusters:more', { count: more.length })];
  return { tone: worst.mark, text: joinFacts([withLabel(literal(worst.label), stateWord(t, worst, false)), ...rest]) };
}
