import { useMemo, useState } from 'react';
import { replacementOf, type Replacement } from '#domain/actions/maintenance/replacement.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useRows } from '#state/engine/use-topic.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { literal } from '#text/literal.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { Page } from '#ui/page.tsx';
import { useTranslation } from '#ui/translate.ts';
import { OmittedConsumers } from '#widgets/poll-coverage.tsx';
import type { MaintenanceState } from '#flows/maintenance/use-maintenance.ts';
import { AwayView } from './away-view.tsx';
import { RefillView } from './refill-view.tsx';

/** Follows a server that is down, until every stream and consumer is fully replicated again. */
export function ReplacementPage({ name, state }: { readonly name: ServerName; readonly state: MaintenanceState }) {
  const { t } = useTranslation();
  const key = useClusterKey();
  const clusterRow = useCluster();
  const { cluster, consumers } = state;
  const replacement = useMemo(() => replacementOf(cluster, consumers, name), [cluster, consumers, name]);
  const isKnown = useIsKnown(name, replacement);
  const verdict = replacement.stage === 'done' && !isKnown ? 'noSuchServer' : verdictOf(replacement);
  const server = literal(name);
  return (
    <Page title={t('replace:title', { server })}>
      <OmittedConsumers cluster={clusterRow} />
      <div data-testid="replacement" data-state={verdict} className="flex flex-col gap-4 wrap-anywhere">
        <h2 aria-live="polite" className="type-verdict flex items-center gap-3">
          <Mark tone={tones[verdict]} size={24} />
          {t(`replace:verdict.${verdict}`, { server })}
        </h2>
        {replacement.stage === 'unknown' && <p>{t('maintenance:unknown')}</p>}
        {replacement.stage === 'noMetaLeader' && (
          <div className="flex max-w-prose flex-col items-start gap-3">
            <p>{t('replace:noMetaLeader')}</p>
            <ButtonLink href={paths.overview(key)}>{t('shell:nav.overview')}</ButtonLink>
          </div>
        )}
        {replacement.stage === 'away' && <AwayView away={replacement} />}
        {verdict === 'noSuchServer' && (
          <div className="flex max-w-prose flex-col items-start gap-3">
            <p>{t('replace:noSuchServer')}</p>
            <ButtonLink href={paths.servers(key)}>{t('servers:all')}</ButtonLink>
          </div>
        )}
        {'fate' in replacement && verdict !== 'noSuchServer' && <RefillView name={name} refill={replacement} />}
      </div>
    </Page>
  );
}

/** The cluster forgets a removed server, so only this page or the activity can tell it from one that never existed. */
function useIsKnown(server: ServerName, replacement: Replacement): boolean {
  const isRecorded = useRows('activity', { history: { part: { kind: 'server', server } } }).rows.length > 0;
  const isPresent = replacement.stage === 'away' || ('fate' in replacement && replacement.fate !== 'removed');
  const [seen, setSeen] = useState<ServerName | null>(null);
  if (isPresent && seen !== server) setSeen(server);
  return isPresent || seen === server || isRecorded;
}

const tones = {
  noSuchServer: 'unknown',
  unknown: 'unknown',
  noMetaLeader: 'crit',
  needsServer: 'warn',
  away: 'warn',
  short: 'warn',
  refill: 'busy',
  done: 'ok',
} as const;

function verdictOf(replacement: Replacement): keyof typeof tones {
  if (!('homeless' in replacement) || replacement.homeless.length === 0) return replacement.stage;
  return replacement.stage === 'away' ? 'needsServer' : 'short';
}
