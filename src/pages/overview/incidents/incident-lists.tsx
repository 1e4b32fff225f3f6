import * as v from 'valibot';
import { isIntended, isSetAside, type ProblemCount } from '#domain/cluster/diagnosis/incident.ts';
import { searchChoice, usePageSearch } from '#state/use-page-search.ts';
import { Panel } from '#ui/panel.tsx';
import { useTranslation } from '#ui/translate.ts';
import { IncidentRows, type IncidentRowsProps } from './incident-rows.tsx';
import { IntentList } from './intent-list.tsx';

const frame = '@container bleed';

/** What is wrong, one line for each cause and for what follows from it. */
export function ProblemList({ problems, ...props }: IncidentRowsProps & { readonly problems: ProblemCount | null }) {
  const { t } = useTranslation();
  const incidents = props.incidents.filter((one) => one.severity !== 'advice' && !isSetAside(one));
  if (incidents.length === 0) return null;
  const unlisted = problems?.unlisted ?? 0;
  return (
    <Panel title={t('incidents:problems')} padding="none">
      <IncidentRows
        {...props}
        incidents={incidents}
        className="relative @xl:max-h-[max(9rem,100*var(--vh)-35rem)] @xl:overflow-y-auto"
      />
      {unlisted > 0 && <p className="px-3 py-1.5 text-text-2">{t('incidents:unlisted', { count: unlisted })}</p>}
    </Panel>
  );
}

/** What needs no attention now: muted and accepted incidents, what is intended, and advice. */
export function QuietLists(props: IncidentRowsProps) {
  const { t } = useTranslation();
  const open = props.incidents.filter(({ phase }) => phase === 'open');
  const [{ open: wanted }] = usePageSearch(search);
  const setAside = open.filter((one) => isSetAside(one) && !isIntended(one));
  const advice = open.filter((one) => one.severity === 'advice' && !isSetAside(one));
  return (
    <>
      <Folded {...props} incidents={setAside} title={t('incidents:setAside', { count: setAside.length })} />
      <IntentList className={frame} />
      <Folded
        {...props}
        incidents={advice}
        isWanted={wanted === 'advice'}
        title={t('incidents:advice', { count: advice.length })}
      />
    </>
  );
}

const search = v.object({ open: searchChoice(['', 'advice']) });

function reveal(list: HTMLElement | null): void {
  list?.scrollIntoView();
}

interface FoldedProps extends IncidentRowsProps {
  readonly title: string;
  /** The address leads to this list. */
  readonly isWanted?: boolean;
}

function Folded({ title, isWanted = false, ...props }: FoldedProps) {
  if (props.incidents.length === 0) return null;
  return (
    <details className={frame} open={isWanted} ref={isWanted ? reveal : undefined}>
      <summary className="type-section cursor-pointer px-3 py-1">{title}</summary>
      <IncidentRows {...props} />
    </details>
  );
}
