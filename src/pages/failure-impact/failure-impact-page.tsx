import { useMemo, useState } from 'react';
import * as v from 'valibot';
import type { ServerName } from '#domain/base/ids.ts';
import type { FailureImpact } from '#domain/cluster/failure-impact/failure-impact.ts';
import { selectionOf, selectionText } from '#domain/cluster/failure-impact/selection.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useFailureImpactRows } from '#state/cluster/use-streams.ts';
import { useMoreAccessHref } from '#state/sign-in/use-more-access.ts';
import { searchChoice, useClusterKey, usePageSearch } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { formatList } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { Button } from '#ui/button.tsx';
import { EmptyState } from '#ui/empty-state.tsx';
import { Page } from '#ui/page.tsx';
import { Panel } from '#ui/panel.tsx';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { CoverageNote } from '#widgets/coverage.tsx';
import { FailureImpactLines } from '#widgets/failure-impact/failure-impact-lines.tsx';
import { FaultToleranceLine } from '#widgets/failure-impact/fault-tolerance-line.tsx';
import { ServerPicker } from '#widgets/failure-impact/server-picker.tsx';
import { StoppingSetList } from '#widgets/failure-impact/stopping-set-list.tsx';
import { useFailureImpact } from '#widgets/failure-impact/use-failure-impact.ts';
import { PartialChip } from '#widgets/partial-chip.tsx';
import { StreamNames } from '#widgets/stream-names.tsx';
import { ConsumerImpactList } from './consumer-impact-list.tsx';
import { impactTabIds, ImpactTabs } from './impact-tabs.tsx';
import { useStoppingSets } from './use-stopping-sets.ts';

const search = v.object({
  // Allows longer text than other parameters because it may name every server.
  servers: v.fallback(v.pipe(v.string(), v.maxLength(8_000)), ''),
  show: searchChoice(impactTabIds),
});

const maxSets = 20;

/** Shows what would stop if the selected servers failed. */
export function FailureImpactPage() {
  const { t } = useTranslation();
  const key = useClusterKey();
  const cluster = useCluster();
  const { servers, metas, streams } = useFailureImpactRows();
  const [{ servers: text, show }, set] = usePageSearch(search);
  const found = useStoppingSets(servers, metas, streams.rows, maxSets);
  const isCounting = !streams.loaded || found === null || (found.sets.length === 0 && streams.isReading);
  // Until somebody chooses, even if it is nothing, the page shows the weakest case.
  const [hasChosen, setChosen] = useState(false);
  const isWeakest = text === '' && !hasChosen;
  const shown = isWeakest && !isCounting ? selectionText(found.sets[0]?.servers ?? []) : text;
  const chosen = useMemo(() => selectionOf(shown), [shown]);
  const { consequence, asked, streamsKnown } = useFailureImpact(servers, metas, streams, chosen);
  // Streams of unknown state count as not stopping, which would look reassuring.
  const isStale = cluster !== null && cluster.link !== 'live';
  const isPending = isWeakest && isCounting && !isStale;
  const choose = (names: readonly ServerName[]) => {
    setChosen(true);
    set({ servers: selectionText(names) });
  };

  const moreAccess = useMoreAccessHref();
  const account = cluster?.accounts.find(({ id }) => id === cluster.tenant);
  return (
    <Page title={t('what-if:title')} lead={t('what-if:lead')}>
      {account !== undefined && cluster?.metas.length === 0 && (
        <CoverageNote text={t('model:coverage.account', { account: literal(account.name) })} href={moreAccess} />
      )}
      {cluster !== null && (
        <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <FaultToleranceLine summary={cluster.summary} known={cluster.link === 'live'} />
          <PartialChip cluster={cluster} of={['placement']} />
        </div>
      )}
      <div className="grid grid-cols-1 items-start gap-x-8 gap-y-4 @3xl:grid-cols-[minmax(13rem,1fr)_minmax(0,3fr)]">
        <Panel
          title={t('what-if:simulate')}
          meta={isPending ? undefined : t('what-if:selected', { count: chosen.length })}
          right={
            chosen.length > 0 && (
              <Button size="small" look="quiet" onClick={() => choose([])}>
                {t('what-if:clear')}
              </Button>
            )
          }
        >
          <ServerPicker servers={servers} chosen={new Set(chosen)} onChoose={choose} />
        </Panel>
        <div className="grid min-w-0 grid-cols-1 items-start gap-x-8 gap-y-4 @5xl:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]">
          <Panel
            title={
              asked.length > 0 ? <Without servers={asked} /> : t(isPending ? 'what-if:sets.counting' : 'what-if:none')
            }
            meta={isWeakest && asked.length > 0 ? t('what-if:weakest') : undefined}
            padding="none"
          >
            {isPending ? (
              <Skeleton label={t('model:loading')} lines={5} />
            ) : asked.length === 0 ? (
              <EmptyState title={t('what-if:noneBody')} />
            ) : isStale ? (
              <EmptyState title={t('what-if:stale')} />
            ) : servers.length === 0 ? (
              <Skeleton label={t('model:loading')} lines={5} />
            ) : (
              <Outcome consequence={consequence} streamsKnown={streamsKnown} />
            )}
          </Panel>
          <Panel title={t('what-if:sets.title')} padding="none">
            {isStale ? (
              <EmptyState title={t('what-if:stale')} />
            ) : isCounting ? (
              <Skeleton label={t('what-if:sets.counting')} lines={5} />
            ) : (
              <StreamNames of={streams.rows}>
                <StoppingSetList
                  found={found}
                  chosen={selectionText(chosen)}
                  textOf={selectionText}
                  hrefOf={(names) => paths.whatIf(key, names)}
                />
              </StreamNames>
            )}
          </Panel>
        </div>
      </div>
      {asked.length > 0 && streamsKnown && !isStale && (
        <StreamNames of={streams.rows}>
          <ImpactTabs
            fates={consequence.streams}
            consumers={() => <ConsumerImpactList servers={servers} streams={streams.rows} consequence={consequence} />}
            current={show}
            onList={(list) => set({ show: list })}
          />
        </StreamNames>
      )}
    </Page>
  );
}

function Outcome({
  consequence,
  streamsKnown,
}: {
  readonly consequence: FailureImpact;
  readonly streamsKnown: boolean;
}) {
  const { t } = useTranslation();
  const { unresponsive, notKnown } = consequence;
  const valuesOf = (names: readonly ServerName[]) => ({ count: names.length, servers: formatList(names.map(literal)) });
  return (
    <div
      data-testid="what-if"
      data-servers={selectionText(consequence.lost)}
      data-stops={consequence.streams.stops.length}
      data-unreachable={consequence.streams.unreachable.length}
    >
      {unresponsive.length > 0 && (
        <p className="border-b border-line px-3 py-1.5 text-text-2">
          {t('what-if:notResponding', valuesOf(unresponsive))}
        </p>
      )}
      {notKnown.length > 0 && (
        <p className="border-b border-line px-3 py-1.5 text-text-2">{t('what-if:unknownServer', valuesOf(notKnown))}</p>
      )}
      <FailureImpactLines consequence={consequence} streamsKnown={streamsKnown} />
    </div>
  );
}

/** Maximum names that fit in the title. */
const maxNamesShown = 6;

function Without({ servers }: { readonly servers: readonly ServerName[] }) {
  const { t } = useTranslation();
  const shown = servers.slice(0, maxNamesShown).map(literal);
  const more = servers.length - maxNamesShown;
  return (
    <bdi>
      {more > 0
        ? t('what-if:headingMore', { servers: formatList(shown, 'comma'), more })
        : t('what-if:heading', { servers: formatList(shown) })}
    </bdi>
  );
}
