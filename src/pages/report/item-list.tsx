import { formatNumber, joinSentences } from '#text/locale.ts';
import type { ReportItem, ReportProblem } from '#text/report/report-document.ts';
import { Mark } from '#ui/mark.tsx';
import { Panel } from '#ui/panel.tsx';
import type { Tone } from '#ui/tone.ts';
import { useTranslation } from '#ui/translate.ts';
import { severityTones } from '#widgets/findings/incident-text.ts';
import { Name } from '#widgets/name.tsx';

interface ItemListProps {
  readonly state: ReportItem['state'];
  readonly items: readonly ReportItem[];
  /** The page of each subject, by its name. */
  readonly hrefs: ReadonlyMap<string, string>;
}

/** The items in one state. Absent if there are none. */
export function ItemList({ state, items, hrefs }: ItemListProps) {
  const { t } = useTranslation();
  if (items.length === 0) return null;
  return (
    <Panel title={t(`report:state.${state}`)} meta={formatNumber(items.length)} padding="none">
      <ul className="divide-y divide-line">
        {items.map((item) => (
          <li
            key={item.id}
            data-testid="report-item"
            data-item={item.id}
            data-state={state}
            className="grid gap-x-6 px-3 py-1.5 leading-6 wrap-anywhere @3xl:grid-cols-[2fr_3fr]"
          >
            <span className="flex gap-2.5">
              <Mark tone={toneOf(item)} className="mt-1.5" />
              {item.title}
            </span>
            <div className="@max-3xl:pl-5.5">
              {item.note !== '' && <p className="text-text-2">{item.note}</p>}
              {item.problems.map((problem, index) => (
                <Problem key={`${problem.code} ${index}`} problem={problem} hrefs={hrefs} />
              ))}
            </div>
          </li>
        ))}
      </ul>
    </Panel>
  );
}

function toneOf({ state, problems: [worst] }: ReportItem): Tone {
  if (state === 'failed' && worst) return severityTones[worst.severity];
  return state === 'passed' ? 'ok' : 'unknown';
}

function Problem({ problem, hrefs }: Pick<ItemListProps, 'hrefs'> & { readonly problem: ReportProblem }) {
  const { t } = useTranslation();
  const { severity, title, evidence, risk, remedy, subjects, count } = problem;
  return (
    <details>
      <summary className="cursor-pointer">
        <span className="type-strong">{title}</span>{' '}
        <span className="type-small text-text-3">{t(`incidents:severity.${severity}`)}</span>
      </summary>
      <div className="flex flex-col gap-1 pb-2 pl-3.5">
        <p className="text-text-2">{joinSentences([evidence, risk])}</p>
        <ol aria-label={t('incidents:guide.steps')} className="list-decimal pl-5">
          {remedy.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
        <p className="flex flex-wrap gap-x-3 empty:hidden">
          {subjects.map((name, index) => (
            <a key={index} href={hrefs.get(name)} className="min-w-6 underline">
              <Name text={name} />
            </a>
          ))}
          {count > subjects.length && t('incidents:more', { count: count - subjects.length })}
        </p>
      </div>
    </details>
  );
}
