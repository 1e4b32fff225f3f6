import type { ServerName, StreamKey } from '#domain/base/ids.ts';
import { findingAbout, streamOf, type Concern } from '#domain/cluster/diagnosis/concern.ts';
import { compareSeverity, type Finding } from '#domain/cluster/diagnosis/finding.ts';
import { isProblem, leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useCluster } from '#state/cluster/use-rows.ts';
import { useStream } from '#state/cluster/use-streams.ts';
import { useClusterKey } from '#state/use-page-search.ts';
import { findingHeading } from '#text/findings/finding-line.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { joinFacts } from '#text/locale.ts';
import { paths } from '#text/paths.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { incidentTone, withPhase } from '#widgets/findings/incident-text.ts';
import { IncidentAge } from './incident-rows.tsx';
import { link } from './subject-links.tsx';
import { useGuideHref } from './use-guide-href.ts';
import { useIsCurrent } from './use-is-current.ts';
import { useIsProviders } from './use-is-providers.ts';

interface IncidentBannerProps {
  readonly concern: Concern;
  /** The id of the incident whose guide is open. */
  readonly selected: string;
}

const maxRows = 3;

/** The problems that concern a page. Each opens its guide beside it. */
export function IncidentBanner(props: IncidentBannerProps) {
  const { concern } = props;
  if (concern.kind === 'meta') return <OfMeta {...props} />;
  return concern.kind === 'stream' || concern.kind === 'consumer' ? (
    <OfStream {...props} stream={streamOf(concern)} />
  ) : (
    <Rows {...props} hosts={[]} />
  );
}

function OfMeta(props: IncidentBannerProps) {
  const peers = useCluster()?.metas.flatMap((meta) => meta.peers) ?? [];
  return <Rows {...props} hosts={peers.flatMap(({ server }) => server ?? [])} />;
}

function OfStream({ stream, ...props }: IncidentBannerProps & { readonly stream: StreamKey }) {
  const hosts = useStream(stream)?.replicas.flatMap(({ server }) => server ?? []) ?? [];
  return <Rows {...props} hosts={hosts} />;
}

function Rows({ concern, selected, hosts }: IncidentBannerProps & { readonly hosts: readonly ServerName[] }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const rows = useIncidents()
    .rows.filter(isProblem)
    .flatMap((incident) => {
      const finding = findingAbout(incident, concern, hosts);
      return finding ? { incident, finding } : [];
    })
    .toSorted((a, b) => compareSeverity(a.finding.severity, b.finding.severity) || a.incident.since - b.incident.since);
  if (rows.length === 0) return null;
  return (
    <section aria-label={t('incidents:problems')} className="shrink-0 divide-y divide-line rounded-panel bg-raised">
      {rows.slice(0, maxRows).map((row) => (
        <Row key={row.incident.id} {...row} isSelected={row.incident.id === selected} />
      ))}
      {rows.length > maxRows && (
        <p className="px-3 py-1.5">
          <a href={paths.overview(cluster)} className={link}>
            {t('incidents:more', { count: rows.length - maxRows })}
          </a>
        </p>
      )}
    </section>
  );
}

interface RowProps {
  readonly incident: Incident;
  readonly finding: Finding;
  readonly isSelected: boolean;
}

function Row({ incident, finding, isSelected }: RowProps) {
  const { t } = useTranslation();
  const isLive = useIsCurrent()(incident);
  const href = useGuideHref()(incident.id);
  const lead = leadFinding(incident);
  const step = useIsProviders(incident) ? t('incidents:forProvider.all') : describeFinding(t, lead).steps[0];
  const facts = [...new Set([lead, finding])].flatMap((one) => {
    const { title, figure } = findingHeading(t, one);
    return [title, one.phase === 'open' ? figure : ''];
  });
  return (
    <div data-testid="incident-banner" className="flex flex-wrap items-center gap-x-3 gap-y-1 px-3 py-1.5">
      <Mark tone={incidentTone(incident, isLive)} label={t(`incidents:severity.${incident.severity}`)} size={14} />
      <div className="min-w-0 flex-1 basis-52 wrap-anywhere">
        <p className="type-strong">{withPhase(t, incident, joinFacts(facts))}</p>
        <p className="text-text-2">{step}</p>
      </div>
      <span className="type-small ml-auto text-text-2">
        <IncidentAge incident={incident} isLive={isLive} />
      </span>
      <ButtonLink href={href} aria-current={isSelected ? 'true' : undefined}>
        {t('incidents:openGuide')}
      </ButtonLink>
    </div>
  );
}
