import type { FindingCode } from '#domain/cluster/diagnosis/codes.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { findingHeadline } from '#text/findings/finding-text.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { findingTone } from '#widgets/findings/incident-text.ts';
import { SubjectLinks } from './subject-links.tsx';
import { useGuideHref } from './use-guide-href.ts';

interface ImpactListProps {
  readonly incident: string;
  readonly findings: readonly Finding[];
  readonly isLive: boolean;
}

/** These say enough in a few words after the names. */
const briefCodes = [
  'streamUnreachable',
  'streamNoQuorum',
  'streamLeaderless',
  'streamReduced',
  'consumerUnavailable',
] as const satisfies readonly FindingCode[];

/** The consequences of an incident, names first. Each leads to its own guide. */
export function ImpactList({ incident, findings, isLive }: ImpactListProps) {
  const { t } = useTranslation();
  const guideHref = useGuideHref();
  return (
    <ul className="flex flex-col gap-2 empty:hidden">
      {findings.map((finding) => {
        const { id, code, phase, severity, count } = finding;
        const title = findingHeadline(t, finding).text;
        const brief = briefCodes.find((one) => one === code);
        return (
          <li key={id} className="flex gap-2" data-code={code} data-phase={phase}>
            <Mark tone={findingTone(finding, isLive)} className="mt-1" />
            {phase === 'quiet' ? (
              <p className="min-w-0 text-text-2">{t('incidents:titled.cleared', { title })}</p>
            ) : (
              <div className="flex min-w-0 flex-wrap gap-x-3">
                {(brief !== undefined || count > 1) && (
                  <SubjectLinks finding={finding} limit={severity === 'P1' ? undefined : 3} />
                )}
                <a
                  href={guideHref(incident, id)}
                  className="text-text-2 underline decoration-dotted underline-offset-4"
                >
                  {brief === undefined ? title : t(`incidents:brief.${brief}`)}
                </a>
              </div>
            )}
          </li>
        );
      })}
    </ul>
  );
}
