import type { ServerName } from '#domain/base/ids.ts';
import type { CriticalSet, CriticalSets } from '#domain/cluster/failure-impact/critical-sets.ts';
import type { Siblings } from '#lib/names/siblings.ts';
import { formatList, joinFacts, joinSentences } from '#text/locale.ts';
import { fullName } from '#text/name-label.ts';
import { EmptyState } from '#ui/empty-state.tsx';
import { useSiblings } from '#ui/names/name-scope.tsx';
import { useTranslation } from '#ui/translate.ts';
import { nameInWidth } from '#widgets/text-width.ts';

interface StoppingSetListProps {
  readonly found: CriticalSets;
  /** The page's current selection. */
  readonly chosen: string;
  readonly textOf: (servers: readonly ServerName[]) => string;
  readonly hrefOf: (servers: readonly ServerName[]) => string;
}

/** Lists server sets such as `n1 + n4` with what their failure stops. Each links to its failure impact. */
export function StoppingSetList({ found: { sets, more }, chosen, textOf, hrefOf }: StoppingSetListProps) {
  const { t } = useTranslation();
  const siblings = useSiblings('stream');
  if (sets.length === 0) return <EmptyState title={t('what-if:sets.none')} />;
  return (
    <>
      <ul className="@lg:max-h-[24rem] @lg:overflow-y-auto">
        {sets.map((set) => {
          const text = textOf(set.servers);
          return (
            <li key={text} className="border-b border-line">
              <a
                href={hrefOf(set.servers)}
                data-testid="stopping-set"
                data-servers={text}
                data-streams={set.streams.length}
                data-single={set.single.length}
                aria-current={text === chosen ? 'true' : undefined}
                className="flex min-h-8 flex-col px-3 py-1.5 hover:bg-raised focus-visible:focus-ring-inset aria-[current]:bg-raised aria-[current]:shadow-[inset_2px_0_var(--accent)]"
              >
                <span>
                  <bdi className="type-strong">{set.servers.map(fullName).join(' + ')}</bdi>
                  <span className="text-text-2">
                    {' '}
                    · <Stops set={set} />
                  </span>
                </span>
                {set.streams.length > 0 && <bdi className="type-small text-text-3">{streamNames(set, siblings)}</bdi>}
              </a>
            </li>
          );
        })}
      </ul>
      <p className="type-small px-3 py-1.5 text-text-3">
        {joinSentences([t('what-if:sets.note'), more ? t('what-if:sets.more') : ''])}
      </p>
    </>
  );
}

/** Maximum stream names listed. */
const maxStreamsShown = 4;

function streamNames({ streams }: CriticalSet, siblings: Siblings): string {
  const names = streams.slice(0, maxStreamsShown).map(({ name }) => nameInWidth(name, 20, siblings));
  return formatList(streams.length > maxStreamsShown ? [...names, '…'] : names, 'comma');
}

function Stops({ set: { streams, single, metas } }: { readonly set: CriticalSet }) {
  const { t } = useTranslation();
  return joinFacts([
    metas.length === 0 ? '' : t('what-if:sets.meta'),
    streams.length === 0 ? '' : t('what-if:sets.stop', { count: streams.length }),
    single.length === 0 ? '' : t('what-if:sets.single', { count: single.length }),
  ]);
}
