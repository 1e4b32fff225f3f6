import { isIntended, isProblem, leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { timesOf } from '#domain/cluster/diagnosis/outage-times.ts';
import { useIncidents } from '#state/cluster/use-incidents.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { incidentTone } from '#widgets/findings/incident-text.ts';
import { compareIncidents } from '#pages/wall/attention.ts';
import { PagedList } from '#pages/wall/paged-list.tsx';
import { WallHeadline } from '#pages/wall/wall-headline.tsx';
import { WallRow } from '#pages/wall/wall-row.tsx';
import { PageLayout, type WallPageProps } from './page-layout.tsx';

/** Problems first, then what is muted, accepted, recovering or just resolved, then advice. */
export function FindingsPage({ cluster: { problems, summary } }: WallPageProps) {
  const { t } = useTranslation();
  const incidents = useIncidents()
    .rows.filter((one) => !isIntended(one))
    .toSorted((a, b) => Number(isProblem(b)) - Number(isProblem(a)) || compareIncidents(a, b));
  const isReading = summary.reading !== null || summary.readingConsumers !== null;
  if (problems === null || (problems.count === 0 && isReading))
    return <PageLayout page="findings" sentence={t('wall:findings.checking')} hasNoRows />;
  const { count, setAside } = problems;
  return (
    <PageLayout
      page="findings"
      sentence={count === 0 ? t('wall:findings.none') : t('overview:sentence.problems', { count })}
      hasNoRows={incidents.length === 0}
      detail={setAside > 0 ? t('overview:sentence.setAside', { count: setAside }) : ''}
    >
      <PagedList
        className="flex-1"
        rows={incidents.map((incident) => (
          <WallRow
            key={incident.id}
            testId="wall-finding"
            tone={incidentTone(incident, true)}
            name={<WallHeadline finding={leadFinding(incident)} incident={incident} />}
            value={standingOf(t, incident) ?? <Age at={timesOf(incident).begin} />}
          />
        ))}
      />
    </PageLayout>
  );
}

/** `null` for a problem that nobody has dealt with. */
function standingOf(t: Translate, { severity, phase, triage }: Incident): string | null {
  if (severity === 'advice') return t('wall:findings.advice');
  if (phase !== 'open' || triage?.kind === 'intended') return '';
  return triage && t(`wall:${triage.kind}`);
}
