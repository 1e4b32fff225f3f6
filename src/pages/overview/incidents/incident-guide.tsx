import { X } from 'lucide-react';
import { useEffect, useId, useRef, type Ref } from 'react';
import { findAddressed } from '#domain/cluster/diagnosis/concern.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { canBeIntended } from '#domain/cluster/diagnosis/intent.ts';
import { needsPerson } from '#domain/cluster/diagnosis/lasting.ts';
import { timesOf } from '#domain/cluster/diagnosis/outage-times.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useDocumentFlows, useFlows } from '#state/flows.tsx';
import { useMay } from '#state/sign-in/use-person.ts';
import { findingHeading } from '#text/findings/finding-line.ts';
import { formatMoment, joinFacts } from '#text/locale.ts';
import { IconButton } from '#ui/button.tsx';
import { Mark } from '#ui/mark.tsx';
import { offerFocus } from '#ui/offer-focus.ts';
import { Skeleton } from '#ui/skeleton.tsx';
import { useTranslation } from '#ui/translate.ts';
import { findingTone, incidentTone, triageText, withPhase } from '#widgets/findings/incident-text.ts';
import { ManualLink } from '#widgets/manual-link.tsx';
import { CopySummary } from './copy-summary.tsx';
import { GuideSections } from './guide-sections.tsx';
import { IncidentAge } from './incident-rows.tsx';
import { RepairStatus } from './repair-status.tsx';
import { link } from './subject-links.tsx';
import { useGuideHref } from './use-guide-href.ts';
import { useIsCurrent } from './use-is-current.ts';

interface IncidentGuideProps {
  /** The id of an incident, or of any finding. */
  readonly incidentId: string;
  /** One of the incident's findings, or empty. */
  readonly findingId: string;
  readonly onClose: () => void;
}

const frame = 'flex min-w-0 flex-1 flex-col border-line bg-panel @5xl:w-110 @5xl:flex-none @5xl:border-l';

/** One incident: what to do and not to do, why, what is affected, and whether it worked. */
export function IncidentGuide({ incidentId, findingId, onClose }: IncidentGuideProps) {
  const { t } = useTranslation();
  const { TriageActions } = useFlows();
  const { LossActions } = useDocumentFlows();
  const mayTriage = useMay('triage');
  const { rows, loaded } = useIncidents();
  const { incident, consequence } = findAddressed(rows, incidentId, findingId);
  const isCurrent = useIsCurrent();
  const isLive = incident !== undefined && isCurrent(incident);
  const guideHref = useGuideHref();
  const headingId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => offerFocus(heading.current), [loaded, incident?.id, consequence?.id]);
  if (!loaded) return <Skeleton label={t('ui:loading')} lines={8} className={`${frame} p-5`} />;
  return (
    <aside
      aria-labelledby={headingId}
      data-testid="incident-guide"
      data-phase={incident?.phase}
      onKeyDown={({ key, target }) => {
        if (key === 'Escape' && target instanceof Element && target.closest('dialog, [role=menu]') === null) onClose();
      }}
      className={`${frame} [@media(max-height:30rem)]:overflow-y-auto`}
    >
      <header className="flex items-start gap-2.5 border-b border-line py-3 pr-2 pl-5">
        {incident && (
          <Mark
            tone={consequence ? findingTone(consequence, isLive) : incidentTone(incident, isLive)}
            size={14}
            className="mt-1.5"
          />
        )}
        <div className="min-w-0 flex-1 wrap-anywhere">
          <Title id={headingId} ref={heading} incident={incident} consequence={consequence} />
          {incident && consequence && (
            <a href={guideHref(incident.id)} className={link}>
              {t('incidents:partOf', { title: findingHeading(t, incident.findings[0]).title })}
            </a>
          )}
          {incident && !consequence && (
            <p className="text-text-2">
              {t(`incidents:severity.${incident.severity}`)} · <IncidentAge incident={incident} isLive={isLive} /> ·{' '}
              {t('incidents:since', { time: formatMoment(timesOf(incident).begin) })}
            </p>
          )}
        </div>
        <IconButton label={t('ui:close')} onClick={onClose}>
          <X size={16} aria-hidden />
        </IconButton>
      </header>
      {/* Tab reaches these buttons first, and not after every link and command of a long guide. */}
      {incident && (
        <footer className="relative order-last flex flex-wrap gap-2 border-t border-line px-5 py-3 wrap-anywhere">
          {incident.phase !== 'resolved' && incident.triage !== null && (
            <p className="w-full text-text-2">{triageText(t, incident.triage)}</p>
          )}
          {mayTriage && LossActions !== undefined && needsPerson(incident) && <LossActions incident={incident} />}
          {incident.phase !== 'resolved' && !consequence && <IntentAction finding={leadFinding(incident)} />}
          <CopySummary incident={incident} isLive={isLive} />
          {incident.phase !== 'resolved' && TriageActions !== undefined && <TriageActions incident={incident} />}
          <ManualLink section={{ finding: (consequence ?? leadFinding(incident)).code }} className="ml-auto" />
        </footer>
      )}
      {incident && <RepairStatus incident={incident} />}
      <div
        tabIndex={0}
        className="relative flex min-h-0 flex-1 flex-col gap-5 overflow-y-auto p-5 wrap-anywhere focus-visible:focus-ring-inset [@media(max-height:30rem)]:flex-none"
      >
        {incident ? (
          <GuideSections incident={incident} consequence={consequence} isLive={isLive} />
        ) : (
          <p>{t('incidents:gone.body')}</p>
        )}
      </div>
    </aside>
  );
}

function IntentAction({ finding }: { readonly finding: Finding }) {
  const { IntentButton } = useFlows();
  const { id, code, count, intent } = finding;
  if (IntentButton === undefined || !canBeIntended(finding)) return null;
  return <IntentButton request={intent === undefined ? { intend: id, code, count } : { withdraw: id }} />;
}

interface TitleProps {
  readonly id: string;
  readonly ref: Ref<HTMLHeadingElement>;
  readonly incident: Incident | undefined;
  readonly consequence: Finding | undefined;
}

function Title({ incident, consequence, ...heading }: TitleProps) {
  const { t } = useTranslation();
  const finding = consequence ?? (incident && leadFinding(incident));
  const { title = t('incidents:gone.title'), figure = '', place = '' } = finding ? findingHeading(t, finding) : {};
  const isOpen = (consequence ?? incident)?.phase === 'open';
  const cleared = consequence ? t('incidents:titled.cleared', { title }) : incident && withPhase(t, incident, title);
  return (
    <>
      <h2 {...heading} tabIndex={-1} className="type-title outline-none">
        {isOpen ? title : (cleared ?? title)}
      </h2>
      <p className="type-strong empty:hidden">{joinFacts([isOpen ? figure : '', place])}</p>
    </>
  );
}
