import { ChevronRight } from 'lucide-react';
import type { Finding, Severity } from '../../domain/cluster/diagnosis/finding';
import type { ClusterRow } from '../../engine/protocol';
import { paths } from '../../state/paths';
import { useIncidents } from '../../state/use-incidents';
import { useClusterKey } from '../../state/use-page-search';
import { formatMoment } from '../../ui/locale';
import { Mark } from '../../ui/mark';
import { Message } from '../../ui/message';
import type { Tone } from '../../ui/tone';
import { useTranslation } from '../../ui/translate';
import { Age } from '../../widgets/age';
import { describeFinding } from '../../widgets/findings/finding-text';

const tones: Readonly<Record<Severity, Tone>> = { P1: 'crit', P2: 'warn', P3: 'busy', advice: 'busy' };
const toneOf = ({ phase, severity }: Finding): Tone => (phase === 'quiet' ? 'busy' : tones[severity]);

/** Lists the findings, worst first, each with its evidence and one safe next step. */
export function ProblemList({ cluster: { link } }: { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const findings = useIncidents().rows.flatMap((one) =>
    one.phase === 'resolved' || one.severity === 'advice' ? [] : one.findings,
  );
  if (findings.length === 0) return null;
  const isQuiet = ({ phase }: Finding) => Number(phase === 'quiet');
  const sorted = findings.toSorted(
    (a, b) => isQuiet(a) - isQuiet(b) || a.severity.localeCompare(b.severity) || a.firstSeen - b.firstSeen,
  );
  return (
    <section aria-label={t('overview:problems.title')} className="@container rounded-panel border border-line bg-panel">
      <ul className="@2xl:max-h-[max(14.5rem,26vh)] @2xl:overflow-y-auto">
        {sorted.map((finding) => (
          <Row key={finding.id} finding={finding} isLive={link === 'live'} />
        ))}
      </ul>
    </section>
  );
}

function Row({ finding, isLive }: { readonly finding: Finding; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { title, evidence, steps } = describeFinding(t, finding);
  const tone = isLive ? toneOf(finding) : 'unknown';
  return (
    <li
      data-testid="finding"
      data-code={finding.code}
      data-phase={finding.phase}
      data-state={tone}
      data-as-of={finding.lastSeen}
      className="relative flex items-center gap-3 border-b border-line px-3 py-1.5 last:border-b-0 hover:bg-raised"
    >
      <Mark tone={tone} label={finding.severity} size={14} />
      <span className="min-w-0 flex-1 wrap-anywhere">
        <a href={paths.overview(cluster)} className="type-strong after:absolute after:inset-0">
          {title}
        </a>
        {evidence !== '' && <span className="text-text-2"> · {evidence}</span>}
        {finding.phase === 'open' && <span className="block text-text-2">{steps[0]}</span>}
      </span>
      <span
        className="type-small relative text-right text-text-2"
        title={t('overview:problems.firstSeen', { time: formatMoment(finding.firstSeen) })}
      >
        <FindingAge finding={finding} isLive={isLive} />
      </span>
      <ChevronRight size={14} aria-hidden className="shrink-0 text-text-3" />
    </li>
  );
}

/** For how long the problem has lasted, if it is known to go on. */
function FindingAge({ finding, isLive }: { readonly finding: Finding; readonly isLive: boolean }) {
  const elements = { age: <Age at={finding.lastSeen} /> };
  if (finding.phase === 'quiet') return <Message id="overview:problems.quiet" elements={elements} />;
  return isLive ? <Age at={finding.firstSeen} /> : <Message id="overview:problems.lastSeen" elements={elements} />;
}
