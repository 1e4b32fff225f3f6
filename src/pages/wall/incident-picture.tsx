import { clsx } from 'clsx';
import type { ReactElement, ReactNode } from 'react';
import { streamPlace } from '#domain/base/ids.ts';
import type { Finding } from '#domain/cluster/diagnosis/finding.ts';
import { leadFinding, type Incident } from '#domain/cluster/diagnosis/incident.ts';
import { timesOf } from '#domain/cluster/diagnosis/outage-times.ts';
import { Siblings } from '#lib/names/siblings.ts';
import { describeFinding, findingHeadline } from '#text/findings/finding-text.ts';
import { formatList, joinSentences } from '#text/locale.ts';
import { useTranslation, type Translate } from '#ui/translate.ts';
import { Age } from '#widgets/age.tsx';
import { triageText } from '#widgets/findings/incident-text.ts';
import type { OverviewHeadline } from '#text/overview-headline.ts';
import { nameInWidth } from '#widgets/text-width.ts';
import type { Liveness } from '#widgets/wall/liveness.ts';
import { PagedList } from './paged-list.tsx';
import { ServerRates } from './server-list.tsx';
import { Verdict } from './verdict.tsx';
import { WallHead } from './wall-head.tsx';
import { SubjectName, WallHeadline } from './wall-headline.tsx';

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
  const { problem = headline.reason, name = null } = worst ? findingHeadline(t, leadFinding(worst)) : {};
  const blocks = [
    ...(worst === undefined ? [] : explain(t, worst)),
    ...others.map((other) => block(other.id, t('wall:incident.also'), <WallHeadline finding={leadFinding(other)} />)),
  ];
  return (
    <>
      <div className={clsx('pb-5', tone === 'crit' ? 'bg-crit text-on-crit' : 'wall-amber')}>
        <WallHead liveness={liveness} isPlain>
          {problems.length > 0 && t('wall:incidents', { count: problems.length })}
        </WallHead>
        <div className="px-8">
          <div className="flex flex-wrap items-baseline justify-between gap-x-8">
            <Verdict tone={tone} word={headline.verdict} isPlain />
            <p className="wall-sentence font-normal whitespace-nowrap">{worst && <Age at={timesOf(worst).begin} />}</p>
          </div>
          <div className="flex flex-wrap items-baseline gap-x-5">
            <p data-testid="wall-detail" className="wall-sentence line-clamp-2 wrap-anywhere portrait:line-clamp-4">
              {problem}
            </p>
            {name !== null && <SubjectName name={name} className={name.length > 16 ? 'wall-name' : 'wall-sentence'} />}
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
  return findingHeadline(t, leadFinding(incident)).text;
}

/** The worst consequence and what to do come first, to share the first screenful. */
function explain(t: Translate, incident: Incident): readonly ReactElement[] {
  const lead = leadFinding(incident);
  const { evidence, steps, avoid } = describeFinding(t, lead);
  const [worst, ...lesser] = incident.findings
    .filter((finding) => finding !== lead && finding.phase === 'open')
    .map((finding) => {
      const { problem, name } = findingHeadline(t, finding);
      if (finding.count > 1) return block(finding.id, problem, subjectList(t, finding));
      if (name === null) return block(finding.id, t('wall:incident.impact'), problem);
      return block(finding.id, problem, <SubjectName name={name} />);
    });
  return [
    ...(worst ? [worst] : []),
    incident.triage === null
      ? block('do', t('wall:incident.doNow'), joinSentences([steps[0] ?? '', avoid]))
      : block('triage', t('wall:incident.handled'), triageText(t, incident.triage)),
    ...(worst ? lesser : [block('evidence', t('wall:incident.evidence'), evidence)]),
  ];
}

/** In characters: one line, and one name in it. */
const room = { list: 32, name: 24 };

function subjectList(t: Translate, { subjects, count }: Finding): string {
  const names = subjects.map((one) => (one.kind === 'stream' ? streamPlace(one.stream).name : one.name));
  const siblings = new Siblings(names);
  const shown = names
    .map((name) => nameInWidth(name, room.name, siblings))
    .filter((_, at, all) => all.slice(0, at + 1).join().length <= room.list);
  const more = count > shown.length ? [t('incidents:more', { count: count - shown.length })] : [];
  return formatList([...shown, ...more], 'comma');
}

function block(key: string, label: string, text: ReactNode): ReactElement {
  return (
    <div key={key} data-testid="wall-fact" className="pb-4 wrap-anywhere">
      <p className="line-clamp-2 text-text-2">{label}</p>
      <p className={clsx('text-[1.3em] font-medium', typeof text === 'string' && 'line-clamp-3 portrait:line-clamp-5')}>
        {text}
      </p>
    </div>
  );
}
