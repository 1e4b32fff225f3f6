import { compareSeverity, type Finding } from '#domain/cluster/diagnosis/finding.ts';
import type { HealthMark } from '#domain/cluster/model/cluster-model.ts';
import { Mark } from '#ui/mark.tsx';
import { useTranslation } from '#ui/translate.ts';
import { severityTones } from './incident-text.ts';

interface TitleMarkProps {
  readonly tone: HealthMark;
  readonly label: string;
  /** The open findings that name the page's subject. */
  readonly findings: readonly Finding[];
}

/** The mark in a page's title. The servers may report as healthy what an incident calls broken, and then the incident wins. */
export function TitleMark({ tone, label, findings }: TitleMarkProps) {
  const { t } = useTranslation();
  const [worst] = findings.map(({ severity }) => severity).toSorted(compareSeverity);
  if (tone !== 'ok' || worst === undefined) return <Mark tone={tone} size={14} label={label} />;
  return <Mark tone={severityTones[worst]} size={14} label={t(`incidents:severity.${worst}`)} />;
}
