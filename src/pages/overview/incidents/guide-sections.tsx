import { Ban, Check } from 'lucide-react';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { isLossCode } from '#domain/cluster/losses/loss.ts';
import { useFlows } from '#state/flows.tsx';
import { describeFinding, guideSteps } from '#text/findings/finding-text.ts';
import { joinSentences } from '#text/locale.ts';
import { useTranslation } from '#ui/translate.ts';
import { describeCause } from '#widgets/findings/cause-text.ts';
import { wayOut } from '#widgets/findings/incident-text.ts';
import { FailoverOffer } from './failover-offer.tsx';
import { ImpactList } from './impact-list.tsx';
import { LossList } from './loss-list.tsx';
import { RecoveryList } from './recovery-list.tsx';
import { Section } from './section.tsx';
import { StepList } from './step-list.tsx';
import { SubjectLinks } from './subject-links.tsx';
import { useIsProviders } from './use-is-providers.ts';

interface GuideSectionsProps {
  readonly incident: Incident;
  /** The finding that the guide is about, if it is not the incident as a whole. */
  readonly consequence: Finding | undefined;
  readonly isLive: boolean;
}

export function GuideSections({ incident, consequence, isLive }: GuideSectionsProps) {
  const { t } = useTranslation();
  const shown = consequence ?? leadFinding(incident);
  const others = consequence ? [] : incident.findings.filter((one) => one !== shown);
  const { HoldUp, HandoverButton } = useFlows();
  const [subject] = shown.subjects;
  const isOpen = shown.phase === 'open';
  const isProviders = useIsProviders(incident);
  // What must not be done for a critical consequence matters as much as for the cause.
  const warned = [shown, ...others.filter(({ phase, severity }) => phase === 'open' && severity === 'P1')];
  const way = isLive && !consequence ? wayOut(t, incident) : null;
  return (
    <>
      {isOpen && isProviders && (
        <Section title={t('incidents:guide.steps')}>
          <p>{joinSentences([t('incidents:forProvider.all'), t('incidents:forProvider.meanwhile')])}</p>
        </Section>
      )}
      {isOpen && !isProviders && (
        <>
          {way !== null && <p className="type-lead">{way}</p>}
          {isLive && HoldUp !== undefined && subject.kind === 'consumer' && <HoldUp consumer={subject.consumer} />}
          <StepList steps={guideSteps(t, shown)} />
          {isLive && HandoverButton !== undefined && <FailoverOffer incident={incident} />}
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
      <Cause finding={shown} />
      <Section title={t('incidents:guide.impact')}>
        <ImpactList incident={incident.id} findings={others} isLive={isLive} />
        <div className="flex flex-wrap gap-x-3 gap-y-1">
          <SubjectLinks finding={shown} />
          {isOpen && <p className="text-text-2">{describeFinding(t, shown).risk}</p>}
        </div>
        {isOpen && isLossCode(shown.code) && <LossList finding={shown.id} />}
      </Section>
      {incident.severity !== 'advice' && (
        <Section title={t('incidents:guide.recovery')}>
          <RecoveryList incident={incident} isLive={isLive} />
        </Section>
      )}
    </>
  );
}

function Cause({ finding }: { readonly finding: Finding }) {
  const { t } = useTranslation();
  const { verdict, evidence, doubt } = describeCause(t, finding);
  if (verdict === null)
    return (
      <Section title={t('incidents:guide.evidence')}>
        <p>{joinSentences(evidence)}</p>
      </Section>
    );
  return (
    <Section title={t('incidents:guide.cause')}>
      <div className="flex flex-col gap-0.5" data-testid="likely-cause">
        <p className="type-strong">{verdict}</p>
        {evidence.map((text) => (
          <p key={text} className="flex gap-2 text-text-2">
            <Check size={14} aria-hidden className="mt-0.75 shrink-0" />
            {text}
          </p>
        ))}
        {doubt !== null && <p className="type-small text-text-3">{doubt}</p>}
      </div>
    </Section>
  );
}
