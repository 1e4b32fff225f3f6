import { Ban, X } from 'lucide-react';
import { useEffect, useId, useRef } from 'react';
import type { Finding } from '../../../domain/cluster/diagnosis/finding';
import { leadFinding, type Incident } from '../../../domain/cluster/diagnosis/incident';
import { useFlows } from '../../../state/flows';
import { IconButton } from '../../../ui/button';
import { formatMoment, joinSentences } from '../../../ui/locale';
import { Mark } from '../../../ui/mark';
import { offerFocus } from '../../../ui/offer-focus';
import { useTranslation } from '../../../ui/translate';
import { describeFinding, guideSteps } from '../../../widgets/findings/finding-text';
import { findingTone, incidentTone, summariseIncident, triageText } from '../../../widgets/findings/incident-text';
import { IncidentAge } from './incident-rows';
import { RecoveryList } from './recovery-list';
import { Section } from './section';
import { StepList } from './step-list';
import { SubjectLinks } from './subject-links';
import { useIsProviders } from './use-is-providers';

interface IncidentGuideProps {
  /** `undefined`: the address names an incident that is not listed. */
  readonly incident: Incident | undefined;
  readonly isLive: boolean;
  readonly onClose: () => void;
}

/** One incident: what happened, what is at risk, what to do and not to do, and whether it worked. */
export function IncidentGuide({ incident, isLive, onClose }: IncidentGuideProps) {
  const { t } = useTranslation();
  const { TriageActions } = useFlows();
  const headingId = useId();
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => offerFocus(heading.current), [incident?.id]);
  return (
    <aside
      aria-labelledby={headingId}
      data-testid="incident-guide"
      data-phase={incident?.phase}
      onKeyDown={({ key, target }) => {
        if (key === 'Escape' && target instanceof Element && target.closest('dialog') === null) onClose();
      }}
      className="flex min-w-0 flex-1 flex-col border-line bg-panel @5xl:w-110 @5xl:flex-none @5xl:border-l"
    >
      <header className="flex items-start gap-2.5 border-b border-line py-3 pr-2 pl-5">
        {incident && <Mark tone={incidentTone(incident, isLive)} size={14} className="mt-1.5" />}
        <div className="min-w-0 flex-1">
          <h2 id={headingId} ref={heading} tabIndex={-1} className="type-title wrap-anywhere outline-none">
            {incident ? summariseIncident(t, incident).title : t('incidents:gone.title')}
          </h2>
          {incident && (
            <p className="text-text-2">
              {t(`incidents:severity.${incident.severity}`)} · <IncidentAge incident={incident} isLive={isLive} /> ·{' '}
              {t('incidents:since', { time: formatMoment(incident.since) })}
            </p>
          )}
        </div>
        <IconButton label={t('ui:close')} onClick={onClose}>
          <X size={16} aria-hidden />
        </IconButton>
      </header>
      <div
        tabIndex={0}
        className="flex min-h-0 flex-1 flex-col gap-5 overflow-y-auto p-5 wrap-anywhere focus-visible:focus-ring-inset"
      >
        {incident ? <Sections incident={incident} isLive={isLive} /> : <p>{t('incidents:gone.body')}</p>}
      </div>
      {incident && incident.phase !== 'resolved' && (
        <footer className="flex flex-col gap-2 border-t border-line px-5 py-3 wrap-anywhere empty:hidden">
          {incident.triage !== null && <p className="text-text-2">{triageText(t, incident.triage)}</p>}
          {TriageActions !== undefined && <TriageActions incident={incident} />}
        </footer>
      )}
    </aside>
  );
}

function Sections({ incident, isLive }: { readonly incident: Incident; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const lead = leadFinding(incident);
  const { evidence, risk } = describeFinding(t, lead);
  const others = incident.findings.filter((one) => one !== lead);
  const isOpen = incident.phase === 'open';
  const isProviders = useIsProviders(incident);
  // What must not be done for a critical consequence matters as much as for the cause.
  const warned = [lead, ...others.filter(({ phase, severity }) => phase === 'open' && severity === 'P1')];
  return (
    <>
      <Section title={t('incidents:guide.evidence')}>
        <p>{evidence}</p>
        <SubjectLinks finding={lead} />
      </Section>
      {(isOpen || others.length > 0) && (
        <Section title={t('incidents:guide.impact')}>
          {isOpen && <p>{risk}</p>}
          {others.length > 0 && (
            <ul className="flex flex-col gap-2">
              {others.map((finding) => (
                <Consequence key={finding.id} finding={finding} isLive={isLive} />
              ))}
            </ul>
          )}
        </Section>
      )}
      {isOpen && isProviders && (
        <Section title={t('incidents:guide.steps')}>
          <p>{joinSentences([t('incidents:forProvider.all'), t('incidents:forProvider.meanwhile')])}</p>
        </Section>
      )}
      {isOpen && !isProviders && (
        <>
          <StepList steps={guideSteps(t, lead)} />
          <Section title={t('incidents:guide.avoid')}>
            {[...new Set(warned.map((one) => describeFinding(t, one).avoid))].map((avoid) => (
              <p key={avoid} className="flex gap-2">
                <Ban size={14} aria-hidden className="mt-0.75 shrink-0 text-crit" />
                {avoid}
              </p>
            ))}
          </Section>
        </>
      )}
      {incident.severity !== 'advice' && (
        <Section title={t('incidents:guide.recovery')}>
          <RecoveryList incident={incident} isLive={isLive} />
        </Section>
      )}
    </>
  );
}

function Consequence({ finding, isLive }: { readonly finding: Finding; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const { title, evidence, risk } = describeFinding(t, finding);
  const isOpen = finding.phase === 'open';
  return (
    <li className="flex gap-2" data-code={finding.code} data-phase={finding.phase}>
      <Mark tone={findingTone(finding, isLive)} className="mt-1" />
      <div className="min-w-0">
        <p className={isOpen ? 'type-strong' : 'text-text-2'}>
          {isOpen ? title : t('incidents:titled.cleared', { title })}
        </p>
        {isOpen && (
          <>
            <p className="text-text-2">
              {evidence} {risk}
            </p>
            <SubjectLinks finding={finding} limit={finding.severity === 'P1' ? undefined : 3} />
          </>
        )}
      </div>
    </li>
  );
}
