import type { Finding, FindingCode, Severity } from '../../domain/cluster/model/finding';
import type { ClusterRow } from '../../engine/protocol';
import { paths } from '../../state/paths';
import { useClusterKey } from '../../state/use-page-search';
import { Chip } from '../../ui/chip';
import { EmptyState } from '../../ui/empty-state';
import { formatMoment } from '../../ui/locale';
import { Mark } from '../../ui/mark';
import { Message } from '../../ui/message';
import { Panel } from '../../ui/panel';
import type { Tone } from '../../ui/tone';
import { useTranslation } from '../../ui/translate';
import { Age } from '../../widgets/age';
import { describeFinding } from '../../widgets/finding-text';

const tones: Readonly<Record<Severity, Tone>> = { P1: 'crit', P2: 'warn', P3: 'busy' };
const toneOf = ({ phase, severity }: Finding): Tone => (phase === 'quiet' ? 'busy' : tones[severity]);

const emptyBodyKeys = { none: 'noneBody', soon: 'soonBody', partly: 'partlyBody', unknown: 'unknownBody' } as const;

/** A problem is listed only after two polls. Until then, the empty state must not suggest that all is well. */
function noProblems({ link, summary }: ClusterRow): keyof typeof emptyBodyKeys {
  if (link !== 'live') return 'unknown';
  if (summary.unresponsive.length > 0 || summary.mark === 'crit') return 'soon';
  return summary.mark === 'unknown' || summary.readingConsumers !== null ? 'partly' : 'none';
}

/** Lists the findings, worst first, each with its evidence and one safe next step. */
export function ProblemsPanel({ cluster }: { readonly cluster: ClusterRow }) {
  const { t } = useTranslation();
  const { findings } = cluster;
  const empty = noProblems(cluster);
  const isLive = cluster.link === 'live';
  const reading = isLive ? cluster.summary.readingConsumers : null;
  const open = findings.filter((finding) => finding.phase === 'open');
  const sorted = findings.toSorted((a, b) => a.severity.localeCompare(b.severity) || a.firstSeen - b.firstSeen);
  return (
    <Panel
      title={t('overview:problems.title')}
      meta={isLive ? t('overview:problems.open', { open: open.length }) : undefined}
      right={
        reading && (
          <Chip tone="unknown" className="normal-case">
            {t('model:reading.consumers', { read: reading.read, of: reading.of })}
          </Chip>
        )
      }
      padding="none"
    >
      {sorted.length === 0 && (
        <EmptyState title={t(`overview:problems.${empty}`)}>
          {t(`overview:problems.${emptyBodyKeys[empty]}`)}
        </EmptyState>
      )}
      <ul className="@2xl:max-h-[17rem] @2xl:overflow-y-auto">
        {sorted.map((finding) => (
          <Row key={finding.id} finding={finding} isLive={isLive} />
        ))}
      </ul>
    </Panel>
  );
}

function Row({ finding, isLive }: { readonly finding: Finding; readonly isLive: boolean }) {
  const { t } = useTranslation();
  const cluster = useClusterKey();
  const { title, evidence, advice } = describeFinding(t, finding);
  const tone = isLive ? toneOf(finding) : 'unknown';
  return (
    <li
      data-testid="finding"
      data-code={finding.code}
      data-phase={finding.phase}
      data-state={tone}
      data-as-of={finding.lastSeen}
      className="grid min-h-8 grid-cols-[1rem_minmax(0,1fr)_auto] items-center gap-x-2 border-b border-line px-3 py-1 last:border-b-0 @2xl:grid-cols-[1rem_minmax(0,6fr)_minmax(0,5fr)_minmax(3.5rem,auto)]"
    >
      <Mark tone={tone} label={finding.severity} />
      <span className="min-w-0">
        <a href={findingHref(cluster, finding)} className="type-strong hover:underline">
          {title}
        </a>
        {evidence !== '' && <span className="text-text-3"> · {evidence}</span>}
      </span>
      <span className="col-start-2 row-start-2 min-w-0 text-text-2 @2xl:col-start-3 @2xl:row-start-1">{advice}</span>
      <span
        className="type-small text-right whitespace-nowrap text-text-3"
        title={t('overview:problems.firstSeen', { time: formatMoment(finding.firstSeen) })}
      >
        <FindingAge finding={finding} isLive={isLive} />
      </span>
    </li>
  );
}

/** For how long the problem has lasted, if it is known to go on. */
function FindingAge({ finding, isLive }: { readonly finding: Finding; readonly isLive: boolean }) {
  const elements = { age: <Age at={finding.lastSeen} /> };
  if (finding.phase === 'quiet') return <Message id="overview:problems.quiet" elements={elements} />;
  return isLive ? <Age at={finding.firstSeen} /> : <Message id="overview:problems.lastSeen" elements={elements} />;
}

const healths: Readonly<Partial<Record<FindingCode, string>>> = {
  streamUnreachable: 'unreachable',
  streamOffline: 'unreachable',
  streamNoQuorum: 'noQuorum',
  streamLeaderless: 'leaderless',
  streamReduced: 'reduced',
  streamFull: 'full',
  streamStalled: 'stalled',
};

/** Returns a finding's link: its stream, the streams in that state, its server or the meta group. */
function findingHref(cluster: string, { code, subject, values }: Finding): string {
  const health = subject.kind === 'stream' ? undefined : healths[code];
  if (health !== undefined && values['streams'] !== undefined) return paths.streams(cluster, { health });
  return paths.subject(cluster, subject);
}
