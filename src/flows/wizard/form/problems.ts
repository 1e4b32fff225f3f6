import type { DraftFault } from '#domain/config/form/draft.ts';
import type { Shapes } from '#domain/config/schema/field.ts';
import type { ProblemParameter } from '#domain/config/schema/problem.ts';
import { joinSentences } from '#text/locale.ts';
import type { Translate } from '#ui/translate.ts';
import type { FormTexts } from './form-texts.ts';
import { labelOfPath } from './path.ts';

/** An error or warning, ready for display. */
export interface ShownProblem {
  readonly id: string;
  readonly severity: 'error' | 'warning';
  /** The paths at fault, primary one first. */
  readonly paths: readonly string[];
  /** The label of the first path. */
  readonly place: string;
  readonly text: string;
  /** The `err_code` that the server would return. */
  readonly code: number | null;
}

/** A stream or consumer problem, with its rule and paths as plain strings. */
interface AnyProblem {
  readonly rule: string;
  readonly severity: 'error' | 'warning';
  readonly fields: readonly string[];
  readonly code: number | null;
  readonly parameters: Readonly<Record<string, ProblemParameter>>;
}

/**
 * Lists parse errors before what a server would reject, and errors before warnings. Repeated matches of one rule at one
 * path, such as a subject that overlaps many streams, become one line.
 */
export function shownProblems(
  t: Translate,
  fields: Shapes,
  texts: FormTexts,
  faults: readonly DraftFault[],
  problems: readonly AnyProblem[],
): readonly ShownProblem[] {
  const unread = new Set(faults.map(({ path }) => path));
  const shown: ShownProblem[] = faults.map(({ path, fault }) => ({
    id: `${path} ${fault}`,
    severity: 'error',
    paths: [path],
    place: labelOfPath(t, fields, texts, path),
    text: t(`wizard:fault.${fault}`),
    code: null,
  }));
  const found = new Map<string, AnyProblem[]>();
  for (const problem of problems) {
    const [first = ''] = problem.fields;
    // An unparsable field is validated with its default, which says nothing about the input.
    if (unread.has(first)) continue;
    const id = `${first} ${problem.rule}`;
    const alike = found.get(id);
    if (alike === undefined) found.set(id, [problem]);
    else alike.push(problem);
  }
  for (const [id, [problem, ...others]] of found) {
    if (problem === undefined) continue;
    const { rule, severity, code, parameters } = problem;
    const paths = [...new Set([problem, ...others].flatMap(({ fields: blamed }) => blamed))];
    const text = texts.rule(rule, parameters);
    shown.push({
      id,
      severity,
      paths,
      place: labelOfPath(t, fields, texts, paths[0] ?? ''),
      text: others.length === 0 ? text : joinSentences([text, t('wizard:problems.more', { count: others.length })]),
      code,
    });
  }
  return shown.sort((a, b) => Number(a.severity === 'warning') - Number(b.severity === 'warning'));
}

/**
 * Returns the problems shown at a field, including those of nested parts or lines that have no control of their own.
 */
export function problemsAt(problems: readonly ShownProblem[], path: string, whole: boolean): readonly ShownProblem[] {
  return problems.filter(({ paths }) => paths.some((one) => one === path || (whole && one.startsWith(`${path}.`))));
}
