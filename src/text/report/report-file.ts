import { itemStates } from '#domain/cluster/diagnosis/report/readiness.ts';
import { literal } from '#text/literal.ts';
import { currentLanguage, formatList, joinFacts, joinSentences, withLabel } from '#text/locale.ts';
import type { Translate } from '#text/translator.ts';
import type { ReportDocument, ReportItem, ReportProblem } from './report-document.ts';
import { reportSummary } from './report-items.ts';
import { utcText } from './report-names.ts';
import { reportTables, type ReportTable } from './report-tables.ts';

/** HTML, as opposed to text. */
interface Markup {
  readonly html: string;
}

/** The only way from text to markup. */
function element(name: string, content: string | readonly Markup[], className?: string): Markup {
  const inner =
    typeof content === 'string'
      ? content.replace(/[&<>"']/g, (character) => `&#${character.charCodeAt(0)};`)
      : content.map(({ html }) => html).join('');
  return { html: `<${name}${className ? ` class="${className}"` : ''}>${inner}</${name}>\n` };
}

const style = `
:root { color-scheme: light dark; --muted: #59636e; --line: #d1d9e0; --failed: #c0222d; --unchecked: #7a5b00; --passed: #17753a }
@media (prefers-color-scheme: dark) { :root { --muted: #9ba5b0; --line: #39414b; --failed: #ff8078; --unchecked: #e0b341; --passed: #56cf73 } }
body { font: 15px/1.5 system-ui, sans-serif; max-width: 72rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: break-word }
h2 { margin-top: 2.5rem; border-bottom: 1px solid var(--line) }
h3, h4, p, ol { margin: .3rem 0 }
h3, h4 { font-size: 1rem }
section { margin: .9rem 0; padding-left: .8rem; border-left: 3px solid var(--line) }
section.failed { border-color: var(--failed) } section.unchecked { border-color: var(--unchecked) }
section.passed { margin: .2rem 0; border-color: var(--passed) } section.passed h3 { font-weight: 400 }
h4 { font-weight: 500; margin-top: .6rem } .P1, .P2 { color: var(--failed) } .P3 { color: var(--unchecked) }
.muted, th { color: var(--muted) } .table { overflow-x: auto }
table { border-collapse: collapse; width: 100%; font-size: 13px }
th, td { text-align: left; vertical-align: top; padding: .25rem .8rem .25rem 0; border-bottom: 1px solid var(--line) }
`;

export type ReportFormat = 'html' | 'json';

/** The content of the file. The HTML needs nothing else, and its policy lets it neither run nor load anything. */
export function reportFile(t: Translate, report: ReportDocument, format: ReportFormat): string {
  if (format === 'json') return `${JSON.stringify(report, null, 2)}\n`;
  const title = joinFacts([t('report:title'), literal(report.cluster), literal(report.account ?? '')]);
  const made = t('report:made', { time: utcText(report.asOf), since: utcText(report.watchedSince) });
  const body = element('main', [
    element('h1', title),
    element('p', reportSummary(t, report.items)),
    element('p', joinSentences([made, report.namesReplaced ? t('report:replaced') : '']), 'muted'),
    ...itemStates.flatMap((state) =>
      itemSections(
        t,
        state,
        report.items.filter((item) => item.state === state),
      ),
    ),
    element('h2', t('report:notJudged.title')),
    element(
      'ul',
      report.notJudged.map((text) => element('li', text)),
    ),
    ...reportTables(t, report).flatMap(tableSection),
  ]);
  return `<!doctype html>
<html lang="${currentLanguage()}">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
${element('title', title).html}<style>${style}</style>
${body.html}</html>
`;
}

function itemSections(t: Translate, state: ReportItem['state'], items: readonly ReportItem[]): readonly Markup[] {
  const section = ({ title, note, problems }: ReportItem) =>
    element(
      'section',
      [element('h3', title), ...aside(note), ...problems.flatMap((one) => problemParts(t, one))],
      state,
    );
  return items.length === 0 ? [] : [element('h2', t(`report:state.${state}`)), ...items.map(section)];
}

function problemParts(
  t: Translate,
  { severity, title, evidence, risk, remedy, subjects, count }: ReportProblem,
): readonly Markup[] {
  const more = count > subjects.length ? [t('incidents:more', { count: count - subjects.length })] : [];
  return [
    element('h4', withLabel(t(`incidents:severity.${severity}`), title), severity),
    element('p', joinSentences([evidence, risk])),
    ...aside(formatList([...subjects.map(literal), ...more], 'comma')),
    element(
      'ol',
      remedy.map((step) => element('li', step)),
    ),
  ];
}

const aside = (text: string) => (text === '' ? [] : [element('p', text, 'muted')]);

function tableSection({ title, headers, rows, empty }: ReportTable): readonly Markup[] {
  const row = (name: string, cells: readonly string[]) =>
    element(
      'tr',
      cells.map((cell) => element(name, cell)),
    );
  const table = element('table', [
    element('thead', [row('th', headers)]),
    element(
      'tbody',
      rows.map((cells) => row('td', cells)),
    ),
  ]);
  return [element('h2', title), ...(rows.length === 0 ? aside(empty) : [element('div', [table], 'table')])];
}
