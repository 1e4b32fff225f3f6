import { clsx } from 'clsx';
import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import { compareSeverity, type Finding } from '#domain/cluster/diagnosis/finding.ts';
import { isSetAside, leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { timesOf } from '#domain/cluster/diagnosis/outage-times.ts';
import { findingLine, type FindingLine } from '#text/findings/finding-line.ts';
import { findingHeadline } from '#text/findings/finding-text.ts';
import { formatAge } from '#text/format.ts';
import { joinFacts } from '#text/locale.ts';
import { Mark } from '#ui/mark.tsx';
import { Message } from '#ui/message.tsx';
import { useTranslation } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { describeCause } from '#widgets/findings/cause-text.ts';
import { findingTone, incidentTone, triageText } from '#widgets/findings/incident-text.ts';
import { Name } from '#widgets/name.tsx';
import { incidentTrees, type Consequence, type IncidentTree } from './incident-tree.ts';
import { useGuideHref } from './use-guide-href.ts';
import { useIsProviders } from './use-is-providers.ts';

export interface IncidentRowsProps {
  readonly incidents: readonly Incident[];
  /** Whether what an incident says is known to be true now. */
  readonly isCurrent: (incident: Incident) => boolean;
  /** The ids of the incident and of the finding whose guide is open. */
  readonly selected: { readonly incident: string; readonly finding: string };
}

type Shown = Omit<IncidentRowsProps, 'incidents'>;

const phases: readonly Incident['phase'][] = ['open', 'recovering', 'resolved'];

/** More rows would slow the page down, and nobody reads them. */
const maxRows = 50;
/** The guide lists the others. */
const maxConsequences = 5;

/** Incidents, worst first, and those of the cluster before those of an account. Each opens its guide. */
export function IncidentRows({ incidents, className, ...shown }: IncidentRowsProps & { readonly className?: string }) {
  const { t } = useTranslation();
  const sorted = incidents.toSorted(
    (a, b) =>
      Number(shown.isCurrent(b)) - Number(shown.isCurrent(a)) ||
      phases.indexOf(a.phase) - phases.indexOf(b.phase) ||
      compareSeverity(a.severity, b.severity) ||
      Number(isOfAccount(a)) - Number(isOfAccount(b)) ||
      a.since - b.since,
  );
  return (
    <ul className={className}>
      {incidentTrees(sorted.slice(0, maxRows)).map((tree) => (
        <Tree key={tree.causes[0]?.id} tree={tree} {...shown} />
      ))}
      {sorted.length > maxRows && (
        <li className="px-3 py-1.5 text-text-2">{t('incidents:more', { count: sorted.length - maxRows })}</li>
      )}
    </ul>
  );
}

function isOfAccount(incident: Incident): boolean {
  return ['account', 'stream', 'consumer'].includes(leadFinding(incident).subjects[0].kind);
}

function Tree({ tree: { causes, consequences }, isCurrent, selected }: Shown & { readonly tree: IncidentTree }) {
  const { t } = useTranslation();
  const listed = consequences.slice(0, maxConsequences);
  const chosen = listed.find(({ finding, isSum }) => !isSum && finding.id === selected.finding);
  return (
    <li className="border-line not-first:border-t">
      {causes.map((incident) => (
        <Cause
          key={incident.id}
          incident={incident}
          isLive={isCurrent(incident)}
          isSelected={chosen === undefined && incident.id === selected.incident}
        />
      ))}
      {listed.length > 0 && (
        <ul>
          {listed.map((one) => (
            <Follows key={one.finding.id} {...one} isLive={isCurrent(one.incident)} isSelected={one === chosen} />
          ))}
          {consequences.length > listed.length && (
            <li className="py-1 pl-14 text-text-3">
              {t('incidents:more', { count: consequences.length - listed.length })}
            </li>
          )}
        </ul>
      )}
    </li>
  );
}

interface RowProps {
  readonly incident: Incident;
  readonly isLive: boolean;
  readonly isSelected: boolean;
}

function Cause({ incident, isLive, isSelected }: RowProps) {
  const { t } = useTranslation();
  const href = useGuideHref()(incident.id);
  const { phase, severity, triage } = incident;
  const lead = leadFinding(incident);
  const line = findingLine(t, lead);
  const isProviders = useIsProviders(incident);
  const tone = incidentTone(incident, isLive);
  const isAdvice = severity === 'advice';
  const state = t(`incidents:${phase === 'open' ? (`severity.${severity}` as const) : (`phase.${phase}` as const)}`);
  const cause = (lead.count === 1 ? describeCause(t, lead).verdict : null) ?? line.note;
  const note = joinFacts([
    triage === null ? '' : triageText(t, triage),
    phase !== 'open' ? '' : isProviders ? t('incidents:forProvider.all') : cause,
  ]);
  return (
    <div data-testid={testIdOf(incident)} {...dataOf(lead)} data-state={tone} className="group/cause relative">
      <Line
        mark={!isAdvice && <Mark tone={tone} label={state} />}
        line={
          phase === 'open'
            ? { ...line, note }
            : { ...line, predicate: state, figure: '', note: joinFacts([findingHeadline(t, lead).problem, note]) }
        }
        href={href}
        isSelected={isSelected}
        age={!isAdvice && <IncidentAge incident={incident} isLive={isLive} />}
      />
      <span
        aria-hidden
        className="pointer-events-none absolute top-6 -bottom-1.5 left-[17.5px] border-l border-line-strong group-last/cause:hidden"
      />
    </div>
  );
}

function Follows({ finding, incident, isSum, isLive, isSelected }: Consequence & RowProps) {
  const { t } = useTranslation();
  const href = useGuideHref()(incident.id, isSum ? '' : finding.id);
  const tone = findingTone(finding, isLive);
  return (
    <li
      data-testid="consequence"
      {...dataOf(finding)}
      data-state={tone}
      data-branch=""
      className="group/branch relative"
    >
      <Line
        mark={<Mark tone={tone} label={t(`incidents:severity.${finding.severity}`)} className="ml-5" />}
        line={findingLine(t, finding)}
        href={href}
        isSelected={isSelected}
        age={isLive && <Age at={finding.firstSeen} />}
      />
      <span
        aria-hidden
        className="pointer-events-none absolute inset-y-0 left-[17.5px] w-2.5 *:absolute *:border-l *:border-line-strong"
      >
        <span className="h-3.75 w-full rounded-bl-panel border-b" />
        <span className="h-full group-last/branch:hidden" />
      </span>
    </li>
  );
}

function dataOf({ code, phase, lastSeen }: Finding) {
  return { 'data-code': code, 'data-phase': phase, 'data-as-of': lastSeen };
}

interface LineProps {
  readonly mark: ReactNode;
  readonly line: FindingLine;
  readonly href: string;
  readonly isSelected: boolean;
  readonly age: ReactNode;
}

/** One line where there is room. Only the note is ever cut. */
function Line({ mark, line: { name, isServer, predicate, figure, note }, href, isSelected, age }: LineProps) {
  return (
    <div
      className={clsx(
        'relative flex items-start gap-3 rounded-control px-3 py-1.25 pointer-coarse:pb-3',
        isSelected ? 'bg-accent-tint' : 'hover:bg-raised',
      )}
    >
      {mark && <span className="flex h-5 items-center">{mark}</span>}
      <a
        href={href}
        title={note || undefined}
        aria-current={isSelected ? 'true' : undefined}
        className="flex min-w-0 flex-1 flex-wrap gap-x-1 after:absolute after:inset-0 @xl:flex-nowrap @xl:gap-x-3"
      >
        <span className="flex max-w-full shrink-0 in-data-branch:[--indent:1.25rem] @xl:max-w-2/5 @xl:min-w-[calc(6.5rem-var(--indent,0px))] @4xl:min-w-[calc(9rem-var(--indent,0px))]">
          <Name text={name} among={isServer ? 'server' : 'other'} className="type-strong" />
        </span>{' '}
        <span className="min-w-0 wrap-anywhere @xl:min-w-52 @4xl:min-w-80">
          {predicate} {figure !== '' && <span className="type-strong ml-1 whitespace-nowrap">{figure}</span>}
        </span>{' '}
        <span className="min-w-0 basis-full truncate text-text-2 @xl:flex-1">{note}</span>
      </a>
      <span className="shrink-0 text-text-2">{age}</span>
      <ChevronRight size={14} aria-hidden className="mt-0.75 shrink-0 text-text-3" />
    </div>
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
  if (isLive) return leadFinding(incident).isUnchecked ? t('incidents:checkingAgain') : <Age at={begin} />;
  return <Message id="incidents:lastSeen" elements={{ age: <Age at={leadFinding(incident).lastSeen} /> }} />;
}
