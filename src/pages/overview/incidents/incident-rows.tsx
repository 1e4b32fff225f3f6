import { clsx } from 'clsx';
import { Ban, ChevronRight } from 'lucide-react';
import { compareSeverity } from '#domain/cluster/diagnosis/finding.ts';
import { isSetAside, leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { timesOf } from '#domain/cluster/diagnosis/outage-times.ts';
import { describeFinding } from '#text/findings/finding-text.ts';
import { formatAge } from '#text/format.ts';
import { formatMoment } from '#text/locale.ts';
import { ButtonLink } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { incidentTone, summariseIncident, triageText } from '#widgets/findings/incident-text.ts';
import { useGuideHref } from './use-guide-href.ts';
import { useIsProviders } from './use-is-providers.ts';

export interface IncidentRowsProps {
  readonly incidents: readonly Incident[];
  /** Whether what an incident says is known to be true now. */
  readonly isCurrent: (incident: Incident) => boolean;
  /** The id of the incident whose guide is open. */
  readonly selected: string;
}

const phases: readonly Incident['phase'][] = ['open', 'recovering', 'resolved'];

/** More rows would slow the page down, and nobody reads them. */
const maxRows = 50;

/** Incidents, worst first. Each opens its guide. */
export function IncidentRows({ incidents, className, ...shown }: IncidentRowsProps & { readonly className?: string }) {
  const { t } = useTranslation();
  const sorted = incidents.toSorted(
    (a, b) =>
      Number(shown.isCurrent(b)) - Number(shown.isCurrent(a)) ||
      phases.indexOf(a.phase) - phases.indexOf(b.phase) ||
      compareSeverity(a.severity, b.severity) ||
      a.since - b.since,
  );
  return (
    <ul className={className}>
      {sorted.slice(0, maxRows).map((incident, index) => (
        <Row key={incident.id} incident={incident} isFirst={index === 0} {...shown} />
      ))}
      {sorted.length > maxRows && (
        <li className="px-3 py-1.5 text-text-2">{t('incidents:more', { count: sorted.length - maxRows })}</li>
      )}
    </ul>
  );
}

type RowProps = Omit<IncidentRowsProps, 'incidents'> & { readonly incident: Incident; readonly isFirst: boolean };

function Row({ incident, isFirst, isCurrent, selected }: RowProps) {
  const isLive = isCurrent(incident);
  const { t } = useTranslation();
  const href = useGuideHref()(incident.id);
  const { id, phase, severity, triage } = incident;
  const lead = leadFinding(incident);
  const { title, detail, firstStep } = summariseIncident(t, incident);
  const isProviders = useIsProviders(incident);
  const step = isProviders ? t('incidents:forProvider.all') : firstStep;
  const tone = incidentTone(incident, isLive);
  const isAdvice = severity === 'advice';
  const isNext = phase === 'open' && isFirst && !isAdvice && triage === null;
  return (
    <li
      data-testid={testIdOf(incident)}
      data-code={lead.code}
      data-phase={lead.phase}
      data-state={tone}
      data-as-of={lead.lastSeen}
      className={clsx(
        'relative flex flex-wrap items-center gap-x-3 border-b border-line px-3 py-1.5 last:border-b-0 hover:bg-raised',
        id === selected && 'bg-raised shadow-[inset_2px_0_0_var(--color-accent)]',
      )}
    >
      {!isAdvice && (
        <Mark
          tone={tone}
          label={t(`incidents:${phase === 'open' ? (`severity.${severity}` as const) : (`phase.${phase}` as const)}`)}
          size={14}
        />
      )}
      <span className="min-w-0 flex-1 wrap-anywhere">
        <a
          href={href}
          aria-current={id === selected ? 'true' : undefined}
          className={clsx('after:absolute after:inset-0', phase === 'open' ? 'type-strong' : 'text-text-2')}
        >
          {title}
        </a>
        {phase === 'open' && <span className="block text-text-2">{detail}</span>}
        {isNext && <span className="block">{step}</span>}
        {isNext && !isProviders && (
          <span className="flex gap-2 sm:hidden">
            <Ban size={14} aria-hidden className="mt-0.75 shrink-0 text-crit" />
            {describeFinding(t, lead).avoid}
          </span>
        )}
        {triage !== null && <span className="type-small block text-text-2">{triageText(t, triage)}</span>}
      </span>
      {!isAdvice && (
        <span
          className="type-small text-right text-text-2"
          title={t('incidents:since', { time: formatMoment(timesOf(incident).begin) })}
        >
          <IncidentAge incident={incident} isLive={isLive} />
        </span>
      )}
      <ChevronRight size={14} aria-hidden className="shrink-0 text-text-3" />
      {isNext && (
        <span className="relative my-2 grid w-full sm:hidden">
          <ButtonLink href={href} look="primary" className="min-h-11">
            {t('incidents:openGuide')}
          </ButtonLink>
        </span>
      )}
    </li>
  );
}

function testIdOf(incident: Incident): string {
  if (isSetAside(incident)) return 'set-aside-incident';
  if (incident.severity === 'advice') return 'advice';
  return incident.phase === 'resolved' ? 'resolved-incident' : 'finding';
}

/** For how long an incident has lasted, if it is known to continue. */
export function IncidentAge({ incident, isLive }: { readonly incident: Incident; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const { begin, end } = timesOf(incident);
  if (end !== null) return t('incidents:lasted', { duration: formatAge(Math.max(0, end - begin)) });
  if (isLive) return <Age at={begin} />;
  return <Message id="incidents:lastSeen" elements={{ age: <Age at={leadFinding(incident).lastSeen} /> }} />;
}
