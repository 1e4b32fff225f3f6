import { useMemo } from 'react';
import { replacementOf, type Replacement } from '#domain/actions/maintenance/replacement.ts';
import type { ServerName } from '#domain/base/ids.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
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
  const verdict = verdictOf(replacement);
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
        {'fate' in replacement && <RefillView name={name} refill={replacement} />}
      </div>
    </Page>
  );
}

const tones = {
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
