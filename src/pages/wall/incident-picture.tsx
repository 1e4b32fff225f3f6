import { clsx } from 'clsx';
import type { ReactElement } from 'react';
import { streamPlace } from '../../domain/base/ids';
import { leadFinding, type Incident } from '../../domain/cluster/diagnosis/incident';
import { formatList, joinSentences } from '../../ui/locale';
import { useTranslation, type Translate } from '../../ui/translate';
import { Age } from '../../widgets/age';
import { describeFinding } from '../../widgets/findings/finding-text';
import { triageText } from '../../widgets/findings/incident-text';
import { literal } from '../../widgets/literal';
import type { OverviewHeadline } from '../../widgets/overview-headline';
import type { Liveness } from '../../widgets/wall/liveness';
import { PagedList } from './paged-list';
import { ServerRates } from './server-list';
import { Verdict } from './verdict';
import { WallHead } from './wall-head';

interface IncidentPictureProps {
  readonly headline: OverviewHeadline;
  readonly problems: readonly Incident[];
  readonly liveness: Exclude<Liveness, { readonly state: 'stale' }>;
}

/** The worst incident stays on a coloured band. Below it: what it affects, what to do, and the other incidents. */
export function IncidentPicture({ headline, problems, liveness }: IncidentPictureProps) {
  const { t } = useTranslation();
  const [worst, ...others] = problems;
  const tone = headline.mark === 'crit' ? 'crit' : 'warn';
  const blocks = [
    ...(worst === undefined ? [] : explain(t, worst)),
    ...others.map((other) => block(other.id, t('wall:incident.also'), titleOf(t, other))),
  ];
  return (
    <>
      <div className={clsx('pb-5', tone === 'crit' ? 'bg-crit text-on-crit' : 'wall-amber')}>
        <WallHead liveness={liveness} isPlain>
          {problems.length > 0 && t('wall:incidents', { count: problems.length })}
        </WallHead>
        <div className="px-8">
          <Verdict tone={tone} word={headline.verdict} isPlain />
          <div className="wall-sentence flex gap-x-8 portrait:flex-col">
            <p data-testid="wall-detail" className="line-clamp-2 flex-1 wrap-anywhere portrait:line-clamp-4">
              {worst === undefined ? headline.reason : titleOf(t, worst)}
            </p>
            <p className="font-normal whitespace-nowrap">{worst && <Age at={worst.since} />}</p>
          </div>
        </div>
      </div>
      <div className="flex min-h-0 flex-1 gap-8 px-8 pt-5 pb-7 portrait:flex-col">
        <PagedList className="flex-1" rows={blocks} />
        <ServerRates />
      </div>
    </>
  );
}

export function titleOf(t: Translate, incident: Incident): string {
  return describeFinding(t, leadFinding(incident)).title;
}

/** The worst consequence and what to do come first, to share the first screenful. */
function explain(t: Translate, incident: Incident): readonly ReactElement[] {
  const lead = leadFinding(incident);
  const { evidence, steps, avoid } = describeFinding(t, lead);
  const [worst, ...lesser] = incident.findings
    .filter((finding) => finding !== lead && finding.phase === 'open')
    .map((finding) => {
      const { title } = describeFinding(t, finding);
      if (finding.count === 1) return block(finding.id, t('wall:incident.impact'), title);
      const names = finding.subjects.map((one) =>
        literal(one.kind === 'stream' ? streamPlace(one.stream).name : one.name),
      );
      const more = finding.count > names.length ? [t('incidents:more', { count: finding.count - names.length })] : [];
      return block(finding.id, title, formatList([...names, ...more], 'comma'));
    });
  return [
    worst ?? block('evidence', t('wall:incident.evidence'), evidence),
    incident.triage === null
      ? block('do', t('wall:incident.doNow'), joinSentences([steps[0] ?? '', avoid]))
      : block('triage', t('wall:incident.handled'), triageText(t, incident.triage)),
    ...lesser,
  ];
}

function block(key: string, label: string, text: string): ReactElement {
  return (
    <div key={key} data-testid="wall-fact" className="pb-4 wrap-anywhere">
      <p className="line-clamp-2 text-text-2">{label}</p>
      <p className="line-clamp-3 text-[1.3em] font-medium portrait:line-clamp-5">{text}</p>
    </div>
  );
}
